#!/usr/bin/env python3
"""Prints what the package genai-prices charges for many calls, which PricesTest compares with the table.

Usage: config/prices/compare.py > FILE
"""

from __future__ import annotations

import itertools
import re
from collections.abc import Iterator
from datetime import datetime

from genai_prices import Usage, calc_price, data, types
from generate import endpoint, is_counted, is_free

TIMES = ("2025-06-01T12:00:00Z", "2026-08-21T20:00:00Z", "2027-04-01T00:00:00Z")
# Input, of it read from the cache and written to it, and output. The second has the length at which a usual tier ends.
USAGES = ((12_000, 9_000, 2_000, 700), (200_000, 0, 0, 50), (300_001, 250_000, 10_000, 4_000))
URLS = {
    "anthropic": "https://api.anthropic.com",
    "aws": "https://bedrock-runtime.eu-west-1.amazonaws.com",
    "azure": "https://mine.openai.azure.com",
    "cloudflare": "https://api.cloudflare.com/client/v4/accounts/1/ai",
    "cohere": "https://api.cohere.com",
    "elevenlabs": "https://api.elevenlabs.io",
    "google": "https://generativelanguage.googleapis.com",
    "minimax": "https://api.minimax.io",
    "moonshotai": "https://api.moonshot.ai",
    "openrouter": "https://openrouter.ai",
}


def spellings(clause: types.MatchLogic) -> Iterator[str]:
    ((kind, value),) = vars(clause).items()
    if kind in ("or_", "and_"):
        for part in value:
            yield from spellings(part)
    elif kind != "regex":
        yield from (value, f"{value}-20260101")


def main() -> None:
    providers = {provider.id: provider for provider in data.providers}
    for provider in filter(endpoint, data.providers):
        url = URLS.get(provider.id, re.sub(r"\\", "", str(endpoint(provider)))) + "/v1"
        sellers = [provider, *(providers[other] for other in provider.fallback_model_providers or [])]
        names = {name for seller in sellers for model in seller.models for name in (model.id, *spellings(model.match))}
        for name, time, (sent, read, written, output) in itertools.product(sorted(names), TIMES, USAGES):
            usage = Usage(input_tokens=sent, cache_read_tokens=read, cache_write_tokens=written, output_tokens=output)
            try:
                found = calc_price(usage, name, provider_api_url=url, genai_request_timestamp=datetime.fromisoformat(time))
            except LookupError:
                cost = "unknown"
            else:
                cost = str(found.total_price) if is_counted(found.model) or is_free(found.model) else "left out"
            print(url, name, time, sent, read, written, output, cost, sep="\t")


if __name__ == "__main__":
    main()
