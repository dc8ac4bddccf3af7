"""Interrupts both jobs in a real terminal, and goes on with them.

Arguments: the names of scenarios, `--`, and the words of the command `swarm`. They share one local swarm in the current folder.
The scenario `window` asserts nothing, and prints how long after a signal the provider still gets calls.
"""
import json
import os
import pty
import re
import select
import shlex
import signal
import subprocess
import sys
import threading
import time
import zipfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

SWARM = sys.argv[sys.argv.index("--") + 1:]
HOME = Path.cwd()
DEADLINE = 150
TURNS = 4
CHECK = "grep -q right value.txt"
INTERRUPTED = "swarm.claudeflow.io/interrupted"


def until(what: str, condition: Callable[[], object]) -> None:
    end = time.monotonic() + DEADLINE
    while not condition():
        assert time.monotonic() < end, "never happened: " + what
        time.sleep(0.02)


class Provider(BaseHTTPRequestHandler):
    """A model that notes each call, and holds back the answers to those that `holds` selects until `gate` opens."""

    calls: list[str] = []
    last_call = 0.0
    held = 0
    delay = 0.0
    holds: Callable[[str], bool] = bool
    gate = threading.Event()

    def do_GET(self) -> None:
        self.answer({"data": [{"id": "scripted"}]})

    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        Provider.last_call = time.monotonic()
        name, message = self.reply(request)
        Provider.calls.append(name)
        if Provider.holds(name) and not Provider.gate.is_set():
            Provider.held += 1
            Provider.gate.wait()
        time.sleep(Provider.delay)
        self.answer({"choices": [{"index": 0, "message": {"role": "assistant", **message}, "finish_reason": "stop"}],
                     "usage": {"prompt_tokens": 100, "completion_tokens": 10}})

    @staticmethod
    def reply(request: dict[str, Any]) -> tuple[str, dict[str, Any]]:
        text = json.dumps(request["messages"])
        assert "was interrupted during this call" not in text
        if row := re.search(r"row-(\d+)", text):
            return row[0], {"content": json.dumps({"amount": int(row[1])})}
        if "Review the patch below." in text:
            return "review", {"content": json.dumps({"reason": "It is right.", "objects": False, "needsTest": False})}
        if not request.get("tools"):
            return ("judge", {"content": json.dumps({"reason": "It is short.", "best": 1})}) if "best" in json.dumps(request) else ("other", {"content": "OK"})
        turn = sum(message["role"] == "tool" for message in request["messages"])
        if turn == TURNS:
            return "answer", {"content": "It is fixed."}
        command = f"echo {turn} >>turns.txt" if turn < TURNS - 1 else f"echo right {len(Provider.calls)}$RANDOM$$ >value.txt"
        call = {"id": f"call-{turn}", "type": "function", "function": {"name": "shell", "arguments": json.dumps({"command": command})}}
        return f"turn-{turn}", {"content": None, "tool_calls": [call]}

    def answer(self, body: object) -> None:
        data = json.dumps(body).encode()
        with suppress(OSError):
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(data)))
            self.end_headers()
            self.wfile.write(data)

    def log_message(self, format: str, *args: object) -> None:
        pass


class Server(ThreadingHTTPServer):
    request_queue_size = 512


class Terminal:
    """A command with a pseudo-terminal as its controlling terminal, so that Ctrl-C and closing it send the real signals."""

    def __init__(self, *words: str) -> None:
        self.screen = ""
        self.master, slave = pty.openpty()
        attach = "import os, signal, sys; os.login_tty(0); signal.signal(signal.SIGINT, signal.SIG_DFL); signal.signal(signal.SIGHUP, signal.SIG_DFL); os.execvp(sys.argv[1], sys.argv[1:])"
        # The launcher tells Java of its terminal, and a test may start Java without it.
        self.process = subprocess.Popen([sys.executable, "-c", attach, *SWARM, *words], stdin=slave, stdout=slave, stderr=slave,
                                        env=os.environ | {"SWARM_TERMINAL": "24 80"})
        os.close(slave)

    def read(self) -> str:
        with suppress(OSError):
            while select.select([self.master], [], [], 0)[0] and (data := os.read(self.master, 65536)):
                self.screen += data.decode(errors="replace")
        return self.screen

    def runs_until(self, what: str, condition: Callable[[], object]) -> None:
        until(what, lambda: (self.read(), condition() or self.process.poll() is not None)[1])
        assert condition(), f"ended before {what}: {self.read()}"

    def shows(self, text: str) -> None:
        self.runs_until(text, lambda: text in self.read())

    def type(self, keys: str) -> None:
        os.write(self.master, keys.encode())

    def ends(self, code: int, *texts: str) -> str:
        self.runs_until("the end", lambda: self.process.poll() is not None)
        assert self.process.returncode == code and all(text in self.read() for text in texts), (self.process.returncode, texts, self.read())
        assert "defect" not in self.read() and "Exception" not in self.screen, self.screen
        return self.screen

    def printed_wait(self) -> list[str]:
        return shlex.split(re.findall(r"swarm (task wait .*)", self.read())[-1])

    def task(self) -> str:
        return str(re.findall(r"task: (\S+)", self.read())[-1])


def swarm(*words: str, code: int = 0, folder: Path | None = None) -> str:
    ended = subprocess.run([*SWARM, *words], stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=DEADLINE, cwd=folder, check=False)
    assert ended.returncode == code, (words, ended)
    return ended.stdout + ended.stderr


def kubectl(*words: str) -> bytes:
    return subprocess.check_output(["kubectl", f"--kubeconfig={HOME}/swarm/local/kubeconfig", *words])


def has_reached_the_ledger(name: str) -> bool:
    found = task(name)
    return bool(found.get("status", {}).get("observedGeneration") == found["metadata"]["generation"])


def task(name: str) -> Any:
    return json.loads(kubectl("get", "swarmtask", name, "-o", "json"))


def patch(name: str, change: object) -> None:
    kubectl("patch", "swarmtask", name, "--type", "merge", "-p", json.dumps(change))


def swarm_process() -> int:
    return int(re.findall(r"pid=(\d+)", (HOME / "swarm/local/run.properties").read_text())[0])


@contextmanager
def holding(call: str, *words: str) -> Iterator[Terminal]:
    """Runs the command until such a call is under way. Its answer comes after the block."""
    Provider.gate.clear()
    Provider.held = 0
    Provider.holds = lambda name: bool(re.fullmatch(call, name))
    terminal = Terminal(*words)
    try:
        terminal.runs_until(call, lambda: Provider.held)
        yield terminal
    finally:
        Provider.gate.set()


def suspended(terminal: Terminal, keys: str = "\x03") -> str:
    terminal.type(keys)
    terminal.ends(130, "is suspended")
    until("the suspension", lambda: has_reached_the_ledger(terminal.task()))
    return terminal.task()


def rows(count: int, name: str) -> list[str]:
    Path("rows.csv").write_text("text\n" + "".join(f"row-{row}\n" for row in range(count)))
    return ["extract", "rows.csv", "--fields", "amount:number", "--prompt", name, "-o", "table.xlsx"]


def paid_once(count: int) -> None:
    assert sorted(Provider.calls) == sorted(f"row-{row}" for row in range(count)), sorted(Provider.calls)
    with zipfile.ZipFile("table.xlsx") as workbook:
        assert any(f"row-{count - 1}<".encode() in workbook.read(name) for name in workbook.namelist())


def fixed_once() -> None:
    assert Provider.calls == [*(f"turn-{turn}" for turn in range(TURNS)), "answer", "review"], Provider.calls
    assert Path("turns.txt").read_text() == "0\n1\n2\n" and "right" in Path("value.txt").read_text()


def fix() -> None:
    """Ctrl-C twice in a call, SIGTERM in the next command's review, and the printed command from another folder."""
    words = ["fix", CHECK, "--apply", "--report", "../report.json"]
    with holding("turn-1", *words) as first:
        name = suspended(first, "\x03\x03")
    with holding("review", *words) as second:
        assert second.task() == name
        second.process.terminate()
        second.ends(143, "goes on from where it was interrupted", "is suspended")
    assert "Applied the patch" in swarm(*second.printed_wait(), folder=HOME)
    assert json.loads((HOME / "report.json").read_text())["applied"]
    fixed_once()


def extract() -> None:
    """Ctrl-C in the sample, at the question and in the table. The swarm stops while calls are under way."""
    words = rows(300, "extract")
    with holding("row-.*", *words) as sample:
        suspended(sample)
    question = Terminal(*words)
    question.shows("[y/N]")
    question.type("\x03")
    question.ends(130)
    assert len(Provider.calls) == 5
    with holding("row-.*", *words, "--yes") as table:
        suspended(table)
        calls = len(Provider.calls)
        down = subprocess.Popen([*SWARM, "down"], stdout=subprocess.DEVNULL)
    assert down.wait() == 0 and len(Provider.calls) == calls < 300
    Terminal(*table.printed_wait()).ends(0)
    paid_once(300)


def parts() -> None:
    """A table of several tasks."""
    with holding(r"row-2\d", *rows(80, "parts"), "--yes", "--items-per-task", "20") as table:
        table.type("\x03")
        assert table.ends(130, "is suspended").count("To go on") == 1, table.screen
    swarm(*table.printed_wait(), folder=HOME)
    paid_once(80)
    os.mkfifo("pipe.csv")
    threading.Thread(target=Path("pipe.csv").write_text, args=["text\nrow-1\nrow-2\nrow-3\n"], daemon=True).start()
    with holding("row-1", "extract", "pipe.csv", "--rows", "--fields", "amount:number", "--items-per-task", "1") as piped:
        piped.type("\x03")
        assert "task wait" not in piped.ends(130, "run the same command again."), piped.screen
    swarm("task", "cancel", piped.task())


def moments() -> None:
    """Ctrl-C in the baseline, a closed terminal in a call, and Ctrl-C at the question about the patch."""
    words = ["fix", CHECK + " || { sleep 3; false; }"]
    baseline = Terminal(*words)
    baseline.shows("task: ")
    name = suspended(baseline)
    assert not Provider.calls
    with holding("turn-2", *words) as closed:
        os.close(closed.master)
        assert closed.process.wait() == 129 and INTERRUPTED in task(name)["metadata"]["annotations"]
    question = Terminal(*words)
    question.shows("Apply this patch?")
    question.type("\x03")
    question.ends(130, "The patch is saved in")
    assert not [*HOME.glob("swarm-changes-*"), *HOME.glob("vertx-cache-*")]
    assert name in swarm(*words, "--apply")
    fixed_once()


def judges() -> None:
    words = ["fix", CHECK, "--at-once", "--candidates", "3"]
    with holding("judge", *words) as first:
        name = suspended(first)
    swarm("down")
    said = swarm(*words)
    assert name in said and "no verdict" not in said and Provider.calls.count("judge") == 3 == Provider.calls.count("answer"), (said, Provider.calls)


def others() -> None:
    """Another command that waits, a suspension with kubectl, and a colleague's job."""
    with holding("turn-0", "fix", CHECK, "--apply") as first:
        first.shows("task: ")
        name = first.task()
        second = Terminal("task", "wait", name)
        second.shows("Running")
        first.type("\x03")
        first.ends(130, "another command waits for it")
        second.type("\x03")
        second.ends(130, "is suspended")
        for suspend in (False, True):
            patch(name, {"spec": {"suspend": suspend}})
        assert "stays suspended" in swarm("fix", CHECK, "--wait-timeout", "1s", code=5) and task(name)["spec"]["suspend"]
        patch(name, {"metadata": {"annotations": {"swarm.claudeflow.io/submitted-by": "a colleague"}}, "spec": {"suspend": False}})
        third = Terminal("task", "wait", name)
        third.shows("Running")
        third.type("\x03")
        third.ends(130, "it is not yours")
    swarm("task", "wait", name, "--apply")
    fixed_once()


def killed() -> None:
    """A swarm that does not answer, and then is killed with its command."""
    words = [*rows(150, "killed"), "--yes"]
    with holding(r"row-1\d\d", *words) as first:
        # An answer that is still on its way to the ledger would be paid again, like a call under way.
        first.shows("task: ")
        first.runs_until("100 rows", lambda: any(part.get("done") == "100/150" for part in task(first.task()).get("status", {}).get("subtasks", [])))
        process = swarm_process()
        os.kill(process, signal.SIGSTOP)
        first.type("\x03")
        first.ends(130, "could not be suspended")
        os.kill(process, signal.SIGKILL)
    before = len(Provider.calls)
    swarm("status")
    assert task(first.task())["spec"]["suspend"]
    print("calls of the killed job before its command ran again:", len(Provider.calls) - before)
    assert first.task() in swarm(*words)
    assert len(set(Provider.calls)) == 150 and Path("table.xlsx").exists()
    assert all(Provider.calls.count(f"row-{row}") == 1 for row in range(100)), sorted(Provider.calls)


def stops() -> None:
    """In CI the swarm ends with the interrupted command, after the call under way. Elsewhere it stops when it is idle."""
    words = ["fix", CHECK, "--apply"]
    record = HOME / "swarm/local/run.properties"
    swarm("down")
    os.environ["CI"] = "true"
    with holding("turn-1", *words) as first:
        first.process.terminate()
        first.shows("is suspended")
        with suppress(subprocess.CalledProcessError):
            until("the suspension", lambda: has_reached_the_ledger(first.task()))
    first.ends(143)
    assert not record.exists()
    os.environ.update(CI="false", SWARM_IDLE_TIMEOUT="3s")
    with holding("turn-3", *words) as second:
        suspended(second)
    until("the idle stop", lambda: not record.exists())
    del os.environ["SWARM_IDLE_TIMEOUT"]
    swarm(*second.printed_wait())
    fixed_once()


def programs() -> None:
    """Python's KeyboardInterrupt, and the cancellation of a call of MCP."""
    command = HOME / "bin/swarm"
    command.parent.mkdir()
    command.write_text(f'#!/bin/sh\nPATH={shlex.quote(os.environ["PATH"])}\nexec {shlex.join(SWARM)} "$@"\n')
    command.chmod(0o755)
    variables = {**os.environ, "PATH": f"{command.parent}:{os.environ['PATH']}", "PYTHONPATH": str(HOME / "libraries")}
    subprocess.check_call([sys.executable, "-m", "pip", "install", "-q", "--no-compile", "--target", HOME / "libraries", Path(__file__).parents[5] / "clients/python"])
    Provider.gate.clear()
    Provider.held = 0
    Provider.holds = lambda name: name in ("turn-0", "turn-2")
    program = f"import signal, swarm_client; signal.signal(signal.SIGINT, signal.default_int_handler); swarm_client.Swarm().fix({CHECK!r})"
    with subprocess.Popen([sys.executable, "-c", program], env=variables, stderr=subprocess.PIPE, text=True) as python:
        until("a call", lambda: Provider.held or python.poll() is not None)
        python.send_signal(signal.SIGINT)
        said = python.communicate()[1]
    assert "is suspended" in said and "KeyboardInterrupt" in said and "--report" not in said, said
    Provider.gate.set()
    swarm(*shlex.split(re.findall(r"swarm (task wait .*)", said)[0]), "--apply")
    fixed_once()

    Path("value.txt").write_text("wrong again\n")
    Path("turns.txt").unlink()
    Provider.calls.clear()
    Provider.gate.clear()
    Provider.held = 0
    with subprocess.Popen([*SWARM, "mcp"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as server:
        def send(method: str, parameters: object, **request: int) -> None:
            print(json.dumps({"jsonrpc": "2.0", "method": method, "params": parameters, **request}), file=server.stdin, flush=True)

        def answer() -> str:
            return server.stdout.readline() if server.stdout else ""

        send("initialize", {"protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": {"name": "test", "version": "1"}}, id=1)
        answer()
        send("notifications/initialized", {})
        send("tools/call", {"name": "fix", "arguments": {"check": CHECK, "apply": True}}, id=2)
        until("a call", lambda: Provider.held)
        send("notifications/cancelled", {"requestId": 2})
        name = re.findall(r"mcp-fix-[a-z0-9]+", answer())[0]
        assert task(name)["spec"]["suspend"]
        Provider.gate.set()
        send("tools/call", {"name": "fix", "arguments": {"check": CHECK, "apply": True}}, id=3)
        while "The task goes on" in answer():
            send("tools/call", {"name": "fix", "arguments": {"task": name, "apply": True}}, id=time.monotonic_ns())
    fixed_once()


def window() -> None:
    Provider.gate.set()
    Provider.delay = 1
    words = [*rows(1900, "window"), "--yes"]
    for _ in range(5):
        terminal = Terminal(*words)
        wanted = len(Provider.calls) + 100
        terminal.runs_until("calls", lambda wanted=wanted: len(Provider.calls) >= wanted)  # type: ignore[misc]
        begin, before = time.monotonic(), len(Provider.calls)
        terminal.type("\x03")
        terminal.ends(130, "is suspended")
        ended = time.monotonic()
        time.sleep(5)
        print(f"last call {max(0.0, Provider.last_call - begin) * 1000:.0f} ms after Ctrl-C; {len(Provider.calls) - before} calls after it;"
              f" the command ended after {(ended - begin) * 1000:.0f} ms; {len(Provider.calls) - len(set(Provider.calls))} paid twice")
    Provider.delay = 0


def main() -> None:
    server = Server(("127.0.0.1", 0), Provider)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    os.environ.update(XDG_STATE_HOME=str(HOME), KUBECONFIG="", CI="false", TERM="xterm", TMPDIR=str(HOME))
    Provider.gate.set()
    try:
        swarm(*rows(1, "connect"), "--model", "scripted", "--endpoint", f"http://127.0.0.1:{server.server_port}/v1")
        for name in sys.argv[1:sys.argv.index("--")]:
            (HOME / name).mkdir()
            os.chdir(HOME / name)
            Path("value.txt").write_text("wrong\n")
            Provider.calls.clear()
            globals()[name]()
            print(name, "works", flush=True)
    finally:
        Provider.gate.set()
        subprocess.run([*SWARM, "down"], capture_output=True, check=False)


if __name__ == "__main__":
    main()
