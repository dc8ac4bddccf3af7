"""Opens the console in headless Chromium. It needs chromedriver."""
import json
import re
import subprocess
import urllib.request
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import IO, Any

UNTIL = "const until = async test => { while (!test()) await new Promise(requestAnimationFrame); };"
FLAGS = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-background-networking", "--disable-component-update", "--no-proxy-server",
         "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--window-size=1280,900"]


def post(url: str, body: object) -> Any:
    return json.load(urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, json.dumps(body).encode()))["value"]


def first_match(lines: IO[str] | None, pattern: str) -> str:
    return next(found[1] for line in lines or [] if (found := re.search(pattern, line)))


@dataclass(frozen=True)
class Browser:
    session: str
    origin: str

    def open(self, url: str) -> None:
        post(self.session + "/url", {"url": url})

    def run(self, script: str) -> list[float]:
        """Runs the body of an asynchronous function in the page. The body may wait with `until`."""
        return list(post(self.session + "/execute/sync", {"script": f"return (async () => {{ {UNTIL} {script} }})()", "args": []}))


@contextmanager
def signed_in(command: Sequence[str | Path]) -> Iterator[Browser]:
    """Starts the console with this command, and yields a browser that has used its link."""
    with (subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as console,
          subprocess.Popen(["chromedriver", "--port=0"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as driver):
        server = "http://127.0.0.1:" + first_match(driver.stdout, r"successfully on port (\d+)")
        try:
            link = first_match(console.stdout, r"(http\S+)")
            wanted = {"goog:chromeOptions": {"args": FLAGS}, "timeouts": {"script": 120_000}}
            session = post(server + "/session", {"capabilities": {"alwaysMatch": wanted}})["sessionId"]
            browser = Browser(f"{server}/session/{session}", link.split("#")[0])
            browser.open(link)
            browser.run("await until(() => localStorage.length); return [];")
            yield browser
        finally:
            console.terminate()
            post(server + "/shutdown", {})
