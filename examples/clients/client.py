"""Follows the swarm's tasks and submits one. The swarm needs spec.network.tcpBridge.

pip install -r requirements.txt
SWARM_TOKEN=$(swarm token) python client.py HOST [CA_FILE]
"""

import os
import sys
from typing import Any

from vertx import EventBus  # type: ignore[import-untyped]

Message = dict[str, Any]


def fail(error: Message) -> None:
    """Runs on the client's own thread, while the main thread would go on waiting for its reply."""
    print(error, file=sys.stderr, flush=True)
    os._exit(1)


def show(message: Message) -> None:
    print(message["body"]["type"], message["body"]["subject"])


def main() -> None:
    options = {"ssl_options": {"ca_file": sys.argv[2]}} if len(sys.argv) > 2 else {}
    with EventBus(host=sys.argv[1], port=7449, options=options, err_handler=fail) as bus:
        bus.connect()
        # This client cannot send headers when it registers, so the token goes first.
        bus.send("swarm.login", headers={"Authorization": f"Bearer {os.environ['SWARM_TOKEN']}"})
        bus.register_handler("swarm.tasks", show)
        task = {"name": "from-python", "task": "echo $((6 * 7))", "wait": "60s"}
        bus.send("swarm.tasks.submit", body=task, reply_handler=lambda reply: print("result:", reply["body"]["result"]))


if __name__ == "__main__":
    main()
