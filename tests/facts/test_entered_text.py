"""What a user enters or imports does not stay in a cache that all users share."""

import gc
import sys
from functools import _lru_cache_wrapper, lru_cache

import pytest

from cli.main import main
from facts.design_file import parse, write
from facts.entered_text import entered_text_cache, forgetting_entered_text
from facts.inventory.reading import read
from facts.inventory.to_design import to_design
from facts.inventory.workloads import propose
from facts.question_bank import questions
from tests.support.screens.screen_driver import opened

SECRET = "Hunter2"
LIST = f"""VM,CPUs,Memory,Provisioned MiB,OS,Purpose,Environment,Powerstate,Annotation,{SECRET} %
app{SECRET},2,8192,102400,{SECRET} OS,{SECRET} server,{SECRET},{SECRET},password {SECRET},3
app2,{SECRET},{SECRET},{SECRET},,,,,,
""".encode()


def caches_holding(word):
    # gc.get_objects() leaves out what conftest.py has frozen.
    members = (each for module in list(sys.modules.values()) for each in vars(module).values())
    caches = {each for each in members if type(each) is _lru_cache_wrapper}
    return sorted(
        f"{cache.__module__}.{cache.__name__}"
        for cache in caches
        if word.lower() in repr([each for each in gc.get_referents(cache) if is_key(each)]).lower()
    )


def is_key(referent):
    return isinstance(referent, str | tuple | dict)


@pytest.mark.slow
def test_a_cache_is_emptied_even_if_the_work_fails(monkeypatch):
    module = sys.modules[__name__]
    monkeypatch.setattr(module, "kept", lru_cache(2)(str.upper), raising=False)
    monkeypatch.setattr(module, "emptied", entered_text_cache(str.lower), raising=False)
    word = "".join(reversed("drowssap-a"))
    with pytest.raises(ZeroDivisionError), forgetting_entered_text():
        _ = len(module.kept(word) + module.emptied(word)) / 0
    assert [name.rpartition(".")[2] for name in caches_holding(word)] == ["upper"]


@pytest.mark.slow
def test_no_cache_holds_a_cell_after_an_inventory_is_read_and_made_a_design():
    inventory = read([("vms.csv", LIST)])
    assert inventory.machines
    assert caches_holding(SECRET) == []
    assert SECRET in write(to_design(propose(inventory), "en"))
    assert caches_holding(SECRET) == []


@pytest.mark.release
def test_no_cache_holds_a_cell_after_the_import_command(tmp_path):
    (tmp_path / "vms.csv").write_bytes(LIST)
    assert main(["import", str(tmp_path / "vms.csv"), "--lang", "en"]) == 0
    assert caches_holding(SECRET) == []


@pytest.mark.slow
@pytest.mark.parametrize("screen", ["machines", "overview", "hand-over"])
def test_no_cache_holds_a_name_or_text_after_a_page_is_shown(screen):
    texts = (each.id for each in questions("design") if each.kind == "text")
    design = parse(
        "schema: 1\n"
        + "".join(f"{key}: {SECRET}\n" for key in texts if key != "host_catalogue")
        + f"sites:\n- {{name: {SECRET}, host_release: 2025, clusters: {{plan: '{SECRET}: 3'}}}}\n"
        + f"workloads:\n- {{name: {SECRET}, site: {SECRET}, product: other, cluster: {SECRET}}}\n"
    )
    assert design.problems == ()
    assert not opened("en", design.design, screen).exception
    assert caches_holding(SECRET) == []
