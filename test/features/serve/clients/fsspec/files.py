"""fsspec on HDFS, whose active NameNode dies: what its user sees.

usage: files.py url... of the NameNodes. Lines that begin with `?` ask for something to be done.
"""

import sys
from urllib.parse import urlparse

import fsspec
from requests.exceptions import RequestException


def ask(what):
    print('?', what, flush=True)
    sys.stdin.readline()


def say(*words):
    print(*words, flush=True)


def connect(url):
    at = urlparse(url)
    return fsspec.filesystem(
        'webhdfs', host=at.hostname, port=at.port, user='root', use_listings_cache=False
    )


def on_active(clients, task):
    """The client has one NameNode, so the other one is tried until one is active."""
    while True:
        for client in clients:
            try:
                return task(client)
            except (RequestException, RuntimeError) as error:
                if isinstance(error, RuntimeError) and 'standby' not in str(error):
                    raise


clients = [connect(url) for url in sys.argv[1:]]
big = bytes(range(256)) * 8192


def write(client):
    client.makedirs('/data/deep')
    with client.open('/data/a.txt', 'wb') as file:
        file.write(b'first\n')
    with client.open('/data/a.txt', 'ab') as file:
        file.write(b'second\n')
    client.pipe_file('/data/deep/big', big)


on_active(clients, write)
say('written', on_active(clients, lambda client: client.cat_file('/data/a.txt')))
say('part', on_active(clients, lambda client: client.cat_file('/data/a.txt', 6, 12)))
say('big is whole', on_active(clients, lambda client: client.cat_file('/data/deep/big')) == big)
say('found', on_active(clients, lambda client: sorted(client.find('/'))))
say('size', on_active(clients, lambda client: client.du('/data')))

ask('kill active NameNode')
say('still there', on_active(clients, lambda client: client.cat_file('/data/a.txt')))
on_active(clients, lambda client: client.mv('/data/a.txt', '/data/b.txt'))
say('renamed', on_active(clients, lambda client: sorted(client.ls('/data', detail=False))))
try:
    on_active(clients, lambda client: client.info('/data/a.txt'))
except FileNotFoundError as error:
    say('gone', error)
on_active(clients, lambda client: client.rm('/data', recursive=True))
say('left', on_active(clients, lambda client: client.ls('/', detail=False)))
