# quorate serve compose.yaml --allow-commands -- pytest
import json
import os
from urllib.error import HTTPError
from urllib.request import Request, urlopen

import pytest


def step(**keys):
    url = os.environ["QUORATE_CONTROL"] + "/step"
    urlopen(Request(url, json.dumps(keys).encode(), {"content-type": "application/json"}))


def heal():
    step(heal="everything")
    step(expect={"cluster": "whole"}, within="1m")


@pytest.fixture(autouse=True)
def healed_stack():
    yield
    heal()


def order(method, name):
    url = f"http://{os.environ['QUORATE_ADDRESS_API_8080']}/orders/{name}"
    try:
        return urlopen(Request(url, method=method), timeout=5).status
    except HTTPError as error:
        return error.code


def order_with_retries(method, name):
    """Each connection in the pool may fail once."""
    statuses = (order(method, name) for _ in range(5))
    return next((status for status in statuses if status != 503), 503)


def test_answers_while_the_database_is_cut_off():
    step(fault="partition", between=["api", "db"])
    assert order("POST", "a") == 503


def test_reconnects_after_the_database_was_killed():
    step(fault="kill", process="each member", host="db")
    assert order("POST", "b") == 503
    heal()
    assert order_with_retries("POST", "b") == 201


def test_keeps_an_order_through_a_power_cut():
    assert order_with_retries("POST", "c") == 201
    step(fault="power-off", host="db")
    heal()
    assert order_with_retries("GET", "c") == 200
