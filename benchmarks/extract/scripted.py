"""A provider on loopback that answers each document with given values."""
import json
import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from provider import Reply, Request, serving


def item_of(request: Request) -> str:
    """Returns the name of the document that the request asks about."""
    item = re.search(r'<data name="item">\n(.*)\n', request.prompt)
    return item[1] if item else ""


@contextmanager
def scripted(model: str, answers: Mapping[str, Any]) -> Iterator[list[str]]:
    """Serves the answers by the names of their documents. Yields the options of `swarm extract` that select this model."""
    with serving([model], lambda request: Reply(json.dumps(answers.get(item_of(request))))) as url:
        yield [f"--model={model}", f"--endpoint={url}"]
