"""A scripted provider of Chat Completions on loopback, for the swarm and for mini-swe-agent."""
import json
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

PEER_SUBMITS = "echo COMPLETE_TASK_AND_SUBMIT_FINAL_OUTPUT"
NO_OBJECTION = json.dumps({"reason": "The patch fixes the cause.", "objects": False, "needsTest": False})


@dataclass(frozen=True)
class Request:
    body: dict[str, Any]

    @property
    def model(self) -> str:
        return str(self.body["model"])

    @property
    def tools(self) -> list[str]:
        return [tool["function"]["name"] for tool in self.body.get("tools", [])]

    @property
    def from_peer(self) -> bool:
        return "bash" in self.tools

    @property
    def tests_connection(self) -> bool:
        """Whether this is the test call of `swarm llm use`."""
        return "Run the command `date`" in self.text

    @property
    def prompt(self) -> str:
        """The texts of the system and of the user, with a blank line between them."""
        contents = [message["content"] for message in self.body["messages"] if message["role"] in ("system", "user")]
        return "\n\n".join(text if isinstance(text, str) else "".join(part.get("text", "") for part in text) for text in contents)

    @property
    def outputs(self) -> list[str]:
        """The results of the conversation's tool calls."""
        return [str(message["content"]) for message in self.body["messages"] if message["role"] == "tool"]

    @property
    def text(self) -> str:
        return json.dumps(self.body)


@dataclass(frozen=True)
class Reply:
    text: str
    command: str | None = None
    cost: float | None = None


def follow(commands: Sequence[str], request: Request, cost: float | None = None) -> Reply:
    """Gives a conversation its next command, and ends it after the last one. A request without tools is a review."""
    if not request.tools:
        return Reply(NO_OBJECTION, cost=cost)
    commands = [*commands, PEER_SUBMITS] if request.from_peer else commands
    turn = len(request.outputs)
    return Reply("I have found the cause.", commands[turn] if turn < len(commands) else None, cost)


def completion(request: Request, reply: Reply) -> dict[str, object]:
    message: dict[str, object] = {"role": "assistant", "content": reply.text}
    if reply.command:
        function = {"name": "bash" if request.from_peer else "shell", "arguments": json.dumps({"command": reply.command})}
        message["tool_calls"] = [{"id": f"call{len(request.outputs)}", "type": "function", "function": function}]
    usage: dict[str, float] = {"prompt_tokens": len(request.text) // 4, "completion_tokens": 20}
    if reply.cost is not None:
        usage["cost"] = reply.cost
    choice = {"index": 0, "message": message, "finish_reason": "tool_calls" if reply.command else "stop"}
    return {"model": request.model, "choices": [choice], "usage": usage}


@contextmanager
def serving(models: Sequence[str], script: Callable[[Request], Reply]) -> Iterator[str]:
    """Yields the provider's URL. Each connection calls the script on a thread of its own. The script does not get test calls."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True

        def do_GET(self) -> None:
            self.answer({"data": [{"id": model} for model in models]})

        def do_POST(self) -> None:
            request = Request(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            answer = completion(request, Reply("", "date") if request.tests_connection else script(request))
            # The caller may have been stopped meanwhile.
            with suppress(ConnectionError):
                self.answer(answer)

        def answer(self, content: object) -> None:
            body = json.dumps(content).encode()
            self.send_response_only(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    class Server(ThreadingHTTPServer):
        # The default is 5. A swarm opens many more connections at once, and the system makes the others wait for seconds or minutes.
        request_queue_size = 1024

    with Server(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/v1"
        finally:
            server.shutdown()
