"""kazoo with TLS: the certificate says who it is, and survives the loss of a server.

usage: tls.py connect-string authority certificate
"""

import sys

from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError
from kazoo.handlers.threading import KazooTimeoutError
from kazoo.security import ACL, Id, Permissions


def ask(what):
    print('?', what, flush=True)
    sys.stdin.readline()


def say(*words):
    print(*words, flush=True)


hosts, authority, certificate = sys.argv[1:]
own = {'certfile': certificate, 'keyfile': certificate}

client = KazooClient(hosts=hosts, use_ssl=True, ca=authority, **own)
client.start()
mine = ACL(Permissions.ALL, Id('x509', 'CN=client'))
say('created', client.create('/mine', b'x' * 100_000, acl=[mine]))
ask('kill leader of zookeeper')
say('read', len(client.retry(client.get, '/mine')[0]))
client.stop()

stranger = KazooClient(hosts=hosts, use_ssl=True, ca=authority, timeout=1)
try:
    stranger.start(timeout=2)
except KazooTimeoutError:
    say('without a certificate: refused')
stranger.stop()
