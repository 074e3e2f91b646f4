"""The commands that the plan prints for seeding and reversing work on the estate that it built."""

import re

import pytest

from knowledge.text.catalogue import LANGUAGES, wording_catalogue

pytestmark = pytest.mark.parametrize("language", LANGUAGES)
NAMES = {"<primary>": "C1-RB.example.test", "<replica>": "C2-RB.example.test", "<own>": "AB2"}


def printed(key, language, beginning):
    """The one command of a text that begins so, with the names of the estate."""
    (command,) = re.findall(f"`({beginning}[^`]*)`", wording_catalogue()[key][language])
    return re.sub(r"<\w+>", lambda match: NAMES[match[0]], command)


def run(estate, state, host, command):
    (estate.folder / "Manual.ps1").write_text(f"{command} -VMName APP1", "utf-8")
    return estate.execute("Manual", state, host)


@pytest.mark.parametrize("key", ["task.rehearse-planned-failover", "task.plan-reverse-replication"])
def test_replication_is_reversed(built, key, language):
    estate = built("replica")
    reverse = printed(key, language, "Set-VMReplication -Reverse")
    certificate = printed(key, language, "-CertificateThumbprint")
    assert "not the certificate" in run(estate, estate.state, "C2-01", reverse).error
    assert not run(estate, estate.state, "C2-01", f"{reverse} {certificate}").error


def test_the_old_primary_becomes_the_replica(built, language):
    estate, bare = built("replica"), "Set-VMReplication -AsReplica"
    command = printed("task.plan-reverse-replication", language, bare)
    assert "authorization entry" in run(estate, estate.state, "C1-01", bare).error
    assert not run(estate, estate.state, "C1-01", command).error


def test_a_restored_machine_seeds_the_replica(built, language):
    estate, bare = built("replica"), "Enable-VMReplication -AsReplica"
    step = estate.first("Enable-Replication")
    assert "authorization entry" in run(estate, step.before, "C2-01", bare).error
    assert "no restored machine" in estate.repeat(step, UseRestored=True).error
    command = printed("handover.rest.plan-initial-replication", language, bare)
    marked = run(estate, step.before, "C2-01", command)
    reply = estate.repeat(step, marked.state, UseRestored=True)
    assert (reply.error, reply.state["Machines"]["APP1"]["Copy"]["UseBackup"]) == ("", True)
    again = estate.repeat(step, reply.state)
    assert (again.error, again.changes) == ("", [])
