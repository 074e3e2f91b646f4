"""From the order workbook to prices in the design."""

from decimal import Decimal
from pathlib import Path

import pytest

from facts.design_file import load, parse, write
from tests.support.inputs.edited_workbook import EditedWorkbook, Formula
from tests.support.outputs.workbook_cells import cells_of


def quote(run, price, language="en"):
    run(f"order d.yaml -o o.xlsx --lang {language}")
    book = EditedWorkbook(Path("o.xlsx").read_bytes())
    sheet = next(iter(book.sheets))
    book.put(sheet, "E4", price)
    book.insert_column(sheet, 1)
    Path("q.xlsx").write_bytes(book.save())
    return run("prices d.yaml q.xlsx")


@pytest.mark.slow
def test_prices_enter_the_design_and_its_comments_stay(run):
    path = Path("d.yaml")
    before = b"# mine\n" + path.read_bytes()
    path.write_bytes(before)
    for language, typed, stored in (("en", 1200.5, "1200.5"), ("ja", "９８,０００円", "98000")):
        assert quote(run, typed, language)[0] == 0
        design = load(path).design
        assert list(design.prices.values()) == [Decimal(stored)]
        assert path.read_bytes().startswith(before)
        assert parse(write(design)).design == design


@pytest.mark.slow
@pytest.mark.parametrize("price", [-1, "ask", "1,5", Formula()])
def test_a_bad_price_names_its_cell_and_changes_nothing(run, price):
    status, _, errors = quote(run, price)
    assert (status, load(Path("d.yaml")).design.prices) == (2, {})
    assert "Order list!F4" in errors


def test_bad_prices_in_a_design_file():
    problems = parse("schema: 1\nprices: {sever: 1, switch: cheap}").problems
    assert [problem.code for problem in problems] == ["price-code", "price"]


@pytest.mark.slow
def test_the_parameter_sheet_shows_the_ordered_edition(run):
    Path("d.yaml").write_bytes(
        b"schema: 1\nsites: [{name: A, host_release: 2025, shared_storage: {iscsi: yes}}]\n"
        b"workloads: [{name: APP, site: A, product: other, instances: 40, survive: {host: yes}}]"
    )
    assert "Windows Server 2025 Datacenter, core licence" in run("assess d.yaml")[1]
    run("parameters d.yaml -o p.xlsx")
    sheets = cells_of(Path("p.xlsx").read_bytes()).values()
    assert any("Datacenter" in row for rows in sheets for row in rows)
