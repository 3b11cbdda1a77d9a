"""What a notebook shows."""

import xml.etree.ElementTree as ElementTree

import mobula
from mobula import _jupyter

MARKUP = '<b title="a">bold</b> & $x$'


def cells_of(html):
    return [[cell.text for cell in row] for row in ElementTree.fromstring(html).iter("tr")]


def test_trials_are_a_table_in_which_texts_stay_texts(server):
    first = {"id": "trial-1", "status": "COMPLETED", "config": {MARKUP: MARKUP}, "metrics": {"loss": 1 / 3}}
    server.answers["/runs/a"] = {"run": {"kind": "sweep"}}
    server.answers["/sweeps/a/trials"] = {"items": [first, *[first | {"metrics": {}}] * 30]}
    html = mobula.connect().run("a").trials()._repr_html_()

    assert cells_of(html)[:3] == [
        ["trial", "status", MARKUP, "loss"],
        ["trial-1", "COMPLETED", MARKUP, "0.333333"],
        ["trial-1", "COMPLETED", MARKUP, None],
    ]
    assert "20 of 31 trials" in html and f'href="{server.url}/sweeps/a"' in html


def test_a_watched_run_has_bars_and_a_link_without_the_token(server, monkeypatch, capsys):
    shown = []
    monkeypatch.setattr(_jupyter, "new_output", lambda: lambda html, _: shown.append(html))
    monkeypatch.setattr(mobula.Run, "result", lambda _: 7)
    server.answers |= {
        "/runs/a": {"run": {"state": "running"}},
        "/runs/a/logs": {"entries": [], "ended": True},
        "/runs/a/progress": {"names": [{"name": MARKUP, "states": {"succeeded": 1, "running": 2}}]},
        "/sweeps": {"items": []},
        "/training": {"items": []},
    }
    assert mobula.connect().run("a").watch() == 7

    card = ElementTree.fromstring(shown[-1])
    assert cells_of(shown[-1]) == [[f"a {MARKUP}", None, "1 succeeded, 2 running"]]
    assert card.find(".//progress").attrib == {"value": "1", "max": "3"}
    assert card.find(".//a").get("href") == f"{server.url}/runs/a"
    assert capsys.readouterr().err == ""
