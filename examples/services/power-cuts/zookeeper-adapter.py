"""GET /SERVER reads the set, and POST /SERVER/VALUE adds to it. Status 503 means that nothing was sent."""
import json
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from kazoo.client import KazooClient

TIMEOUT_S = 2

def perform(zk, value=None):
    if value is not None:
        return zk.create_async(f"/item-{value}").get(TIMEOUT_S)
    zk.set_async("/", b"").get(TIMEOUT_S)  # after a write, the server has caught up with the leader
    names = zk.get_children_async("/").get(TIMEOUT_S)
    return [int(name.removeprefix("item-")) for name in names if name.startswith("item-")]

def answer(server, *value):
    # Each request has its own session: a server that has lost data refuses the clients that saw that data.
    zk = KazooClient(server)
    try:
        if not zk.start_async().wait(TIMEOUT_S):
            return 503, "not connected"
        return 200, perform(zk, *value)
    except Exception as error:
        return 500, repr(error)
    finally:
        zk.stop()
        zk.close()

class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        status, body = answer(*self.path.split("/")[1:])
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())
    do_POST = do_GET

http = ThreadingHTTPServer(("0.0.0.0", 8080), Handler)
print("listening")
http.serve_forever()
