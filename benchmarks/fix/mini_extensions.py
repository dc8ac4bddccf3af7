"""What the benchmark adds to mini-swe-agent, which loads this module. Its prompts, its tool and its loop stay as they are."""
import json
import os
import sys
from typing import Any

from minisweagent.agents.default import DefaultAgent
from minisweagent.models.litellm_model import LitellmModel


class Model(LitellmModel):  # type: ignore[misc]
    def __init__(self, *, price: str | None, **settings: Any) -> None:
        super().__init__(**settings)
        self.price = [float(number) for number in price.split(",")] if price else None

    @property
    def context_window(self) -> Any:
        """The peer refuses a model whose context it does not know. Such a model gets the whole conversation instead."""
        try:
            return super().context_window
        except ValueError:
            return sys.maxsize

    def _calculate_cost(self, response: Any) -> Any:
        """As in the swarm, the provider's own figure comes first, then the user's price, and then a table."""
        usage = response.usage
        if reported := getattr(usage, "cost", None):
            return {"cost": reported}
        if not self.price:
            return super()._calculate_cost(response)
        fresh, written, cache_read, cache_write = (self.price + [self.price[0]] * 2)[:4]
        cached = getattr(usage.prompt_tokens_details, "cached_tokens", None) or 0
        stored = getattr(usage, "cache_creation_input_tokens", None) or 0
        read = (usage.prompt_tokens - cached - stored) * fresh + cached * cache_read + stored * cache_write
        return {"cost": (read + usage.completion_tokens * written) / 1e6}


class Agent(DefaultAgent):  # type: ignore[misc]
    """Continues a stored conversation."""

    messages: list[dict[str, Any]]

    def __init__(self, *arguments: Any, **settings: Any) -> None:
        super().__init__(*arguments, **settings)
        self.stored = json.loads(self.config.output_path.read_text()) if self.config.output_path.exists() else None

    def query(self) -> Any:
        if self.stored:
            self.messages = [message for message in self.stored["messages"] if message["role"] != "exit"]
            self.cost = self.stored["info"]["model_stats"]["instance_cost"]
            self.n_calls = len(self.responses())
            self.context.start = self.stored["info"]["context"]["start"]
            self.stored = None
        # The commands of the last answer were interrupted, so they run again.
        if self.messages[-1]["role"] == "assistant":
            return self.messages[-1]
        answer = super().query()
        self.save(self.config.output_path)
        return answer

    def responses(self) -> list[Any]:
        """The provider's responses, including the summaries with which the peer has shortened its conversation."""
        extras = [message.get("extra", {}) for message in self.messages]
        extras += [extra["compaction"]["response"]["extra"] for extra in extras if "compaction" in extra]
        return [extra["response"] for extra in extras if "response" in extra]

    def save(self, path: Any, *more: Any) -> Any:
        """Replaces the file in one step, because the process may be killed at any time."""
        usages = [response["usage"] for response in self.responses()]
        saved = super().save(path.with_suffix(".new"), {"info": {"usages": usages}}, *more)
        os.replace(path.with_suffix(".new"), path)
        return saved
