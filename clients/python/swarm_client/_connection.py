import json
import random
import ssl
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from typing import Any

import httpx

from ._discovery import Access
from ._errors import SwarmError
from ._transport import PodTransport

# The timeouts end an attempt sooner. If one takes longer, the machine has slept, and the swarm has had no chance to answer.
MAX_ATTEMPT_SECONDS = 60


class Connection:
    """Sends requests, and repeats them for `patience` seconds while the swarm does not answer. Every request has to be safe to repeat."""

    def __init__(self, access: Access, patience: float) -> None:
        self._access = access
        self._patience = patience
        self._token = ""
        # The swarm is never behind the company's proxy.
        self._http = httpx.Client(transport=PodTransport(ssl.create_default_context(cadata=access.authorities)), trust_env=False,
                                  timeout=httpx.Timeout(45, connect=10))

    def close(self) -> None:
        self._http.close()
        self._access.close()

    def send(self, service: str, method: str, path: str, *, stream: bool = False, **options: Any) -> httpx.Response:
        if service not in self._access.urls:
            raise SwarmError(f"the swarm has no {service}")
        waited, last = 0.0, time.monotonic()
        request = self._http.build_request(method, self._access.urls[service] + path, **options)
        while True:
            try:
                return self._once(request, stream)
            except httpx.TransportError as error:
                failure = SwarmError(f"the {service} does not answer at {request.url.host}: {error!r}")
            except SwarmError as error:
                if error.status not in (429, 502, 503, 504):
                    raise
                failure = error
            now = time.monotonic()
            waited, last = waited + min(now - last, MAX_ATTEMPT_SECONDS), now
            if waited > self._patience:
                raise failure
            time.sleep(random.uniform(1, 2))

    def _once(self, request: httpx.Request, stream: bool) -> httpx.Response:
        old = self._token
        token = self._token = old or self._access.new_token()
        request.headers["Authorization"] = f"Bearer {token}"
        answer = self._http.send(request, stream=stream)
        if answer.is_success:
            return answer
        message = answer.read().decode(errors="replace")
        if answer.status_code == httpx.codes.UNAUTHORIZED and old:
            self._token = ""
            return self._once(request, stream)
        with suppress(ValueError, KeyError):
            problem = answer.json()
            message = "; ".join(f"{one['field']}: {one['detail']}" for one in (problem.get("errors") or ())[:5]) or problem["detail"]
        raise SwarmError(message, answer.status_code)

    def pages(self, path: str, field: str, **query: str) -> Iterator[dict[str, Any]]:
        while True:
            page = self.send("hivemind", "GET", path, params={"limit": 500, **query}).json()
            yield from page[field]
            if not page.get("next"):
                return
            query["after"] = page["next"]

    def events(self, follow: bool, query: dict[str, str]) -> Iterator[dict[str, Any]]:
        headers: dict[str, str] = {}
        while True:
            answer = self.send("hivemind", "GET", "/v1/events", stream=True, headers=headers, params={"follow": follow, **query})
            with closing(answer), suppress(httpx.TransportError):
                rest = ""
                for text in answer.iter_text():
                    *blocks, rest = (rest + text).split("\n\n")
                    for block in blocks:
                        fields = {name: value.strip() for name, _, value in (line.partition(":") for line in block.split("\n"))}
                        if "id" in fields:
                            headers["Last-Event-ID"] = fields["id"]
                        if "data" in fields:
                            yield {"type": "resync"} if fields.get("event") == "resync" else json.loads(fields["data"])
                if not follow:
                    return
            time.sleep(1)
