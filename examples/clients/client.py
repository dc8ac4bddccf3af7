"""Follows the swarm's tasks and submits one. The swarm needs spec.network.tcpBridge.

pip install -r requirements.txt
SWARM_TOKEN=$(swarm token) python client.py HOST [CA_FILE]
"""

import os
import select
import ssl
import sys
import threading
from typing import Any

from vertx import EventBus  # type: ignore[import-untyped]

Message = dict[str, Any]


class LockedSocket(ssl.SSLSocket):
    """The client's three threads share its socket without a lock, which corrupts TLS records. This socket lets them take turns."""

    turn = threading.Lock()

    def sendall(self, data: Any, flags: int = 0) -> None:
        with self.turn:
            super().sendall(data, flags)

    def recv(self, buflen: int = 1024, flags: int = 0) -> bytes:
        while True:
            with self.turn:
                timeout = self.gettimeout()
                self.setblocking(False)
                try:
                    return super().recv(buflen, flags)
                except ssl.SSLWantReadError:
                    pass
                finally:
                    self.settimeout(timeout)
            select.select([self], [], [], 1)


def tls(ca_file: str) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=ca_file)
    context.sslsocket_class = LockedSocket
    return context


def fail(error: Message) -> None:
    """Runs on the client's own thread, while the main thread would go on waiting for its reply."""
    print(error, file=sys.stderr, flush=True)
    os._exit(1)


def show(message: Message) -> None:
    print(message["body"]["type"], message["body"]["subject"])


def main() -> None:
    context = tls(sys.argv[2]) if len(sys.argv) > 2 else None
    with EventBus(host=sys.argv[1], port=7449, ssl_context=context, err_handler=fail) as bus:
        bus.connect()
        # This client cannot send headers when it registers, so the token goes first.
        bus.send("swarm.login", headers={"Authorization": f"Bearer {os.environ['SWARM_TOKEN']}"})
        bus.register_handler("swarm.tasks", show)
        task = {"name": "from-python", "task": "echo $((6 * 7))", "wait": "60s"}
        bus.send("swarm.tasks.submit", body=task, reply_handler=lambda reply: print("result:", reply["body"]["result"]))


if __name__ == "__main__":
    main()
