#!/usr/bin/env python3
"""Writes the table of prices from the package genai-prices, and gives it today's date.

Usage: pip install --upgrade genai-prices && config/prices/generate.py
"""

from __future__ import annotations

import json
import re
import sys
from datetime import UTC, datetime
from decimal import Decimal
from importlib import metadata
from pathlib import Path

from genai_prices import data, types

Json = dict[str, object]

ROOT = Path(__file__).resolve().parents[2]
TABLE = ROOT / "libs/mesh-api/src/main/resources/io/claudeflow/swarm/mesh/gateway/prices.json"
NOTICE = ROOT / "config/licenses/notices/genai-prices.txt"

# The source's patterns for these providers also match servers that anybody can run. None leaves the provider out.
ENDPOINTS: dict[str, str | None] = {
    "azure": r"https://[a-z0-9-]+\.(openai|cognitiveservices|services\.ai)\.azure\.com",
    "cloudflare": r"https://api\.cloudflare\.com/client/v4/accounts/[a-z0-9]+/ai",
    "databricks": None,
    "google": r"https://(generativelanguage|([a-z0-9-]+-)?aiplatform)\.googleapis\.com",
    "modal": None,
    "moonshotai": r"https://api\.moonshot\.(ai|cn)",
}
FIELDS = {"input": "input_mtok", "output": "output_mtok", "cacheRead": "cache_read_mtok", "cacheWrite": "cache_write_mtok"}
# Every call of such a model is charged for something that the gateway does not count.
UNCOUNTED = {"requests_kcount", "output_reasoning_mtok", "output_citation_mtok"}


def endpoint(provider: types.Provider) -> str | None:
    """The pattern for the beginning of the provider's URLs, up to a slash."""
    if provider.id in ENDPOINTS:
        return ENDPOINTS[provider.id]
    pattern = re.sub(r"\((\?:)?(/|\[:/\?#\])\|\$\)$", "", provider.api_pattern)
    if not pattern.startswith("https://") or pattern.endswith(".") or re.search(r"\.[*+]|\[\^", pattern):
        sys.exit(f"The pattern {pattern} may match the servers of others. Add {provider.id} to ENDPOINTS.")
    return pattern


def names(clause: types.MatchLogic) -> str:
    """The pattern that is found in the lower-case names of a model. PriceTable looks at what follows the match."""
    match clause:
        case types.ClauseOr(parts):
            return "|".join(map(names, parts))
        case types.ClauseAnd(parts):
            return "^" + "".join(f"(?=.*(?:{names(part)}))" for part in parts[1:]) + f".*?(?:{names(parts[0])})"
        case types.ClauseRegex(pattern):
            return f"(?:{pattern})"
        case types.ClauseEquals(text):
            return f"^{literal(text)}$"
        case types.ClauseStartsWith(text):
            return f"^{literal(text)}"
        case types.ClauseEndsWith(text):
            return f"{literal(text)}$"
        case types.ClauseContains(text):
            return literal(text)
    raise ValueError(f"The clause {clause} is unknown.")


def literal(text: str) -> str:
    return re.escape(text.lower()).replace("\\-", "-")


def price_above(price: Decimal | types.TieredPrices, tokens: int) -> float:
    """The price for a prompt that has more than so many tokens."""
    if isinstance(price, types.TieredPrices):
        price = next((tier.price for tier in reversed(price.tiers) if tier.start <= tokens), price.base)
    return int(price) if price == int(price) else float(price)


def conditions(constraint: types.StartDateConstraint | types.TimeOfDateConstraint | None) -> list[Json]:
    """The alternatives under which a price applies. Hours that span midnight become two."""
    if constraint is None:
        return [{}]
    if isinstance(constraint, types.StartDateConstraint):
        return [{"since": constraint.start_date.isoformat()}]
    if constraint.start_time.utcoffset() or constraint.end_time.utcoffset():
        sys.exit(f"The hours {constraint} are not in UTC.")
    start, end = f"{constraint.start_time:%H:%M:%S}", f"{constraint.end_time:%H:%M:%S}"
    return [{"from": start}, {"until": end}] if end < start else [{"from": start, "until": end}]


def rates(when: Json, prices: types.ModelPrice) -> list[Json]:
    """One rate for each tier. Of the rates whose conditions hold, the last one applies."""
    given = {field: price for field, key in FIELDS.items() if (price := vars(prices).get(key)) is not None}
    starts = {tier.start for price in given.values() if isinstance(price, types.TieredPrices) for tier in price.tiers}
    return [
        when | ({"above": start} if start else {}) | {"output": 0} | {field: price_above(price, start) for field, price in given.items()}
        for start in sorted({0} | starts)
    ]


def periods(source: types.ModelInfo) -> list[types.ConditionalPrice]:
    return source.prices if isinstance(source.prices, list) else [types.ConditionalPrice(prices=source.prices)]


def charges(period: types.ConditionalPrice) -> set[str]:
    return {key for key, price in vars(period.prices).items() if price is not None}


def is_free(source: types.ModelInfo) -> bool:
    return source.id.endswith(":free") and not any(map(charges, periods(source)))


def is_counted(source: types.ModelInfo) -> bool:
    """Whether the tokens that the gateway counts give the cost of a call."""
    return all("input_mtok" in charges(period) and not UNCOUNTED & charges(period) for period in periods(source))


def model(source: types.ModelInfo) -> Json:
    """A model without rates stays in the table, so that a later and wider pattern does not price it."""
    found: list[Json] = []
    if is_free(source):
        found = [{"input": 0, "output": 0}]
    elif is_counted(source):
        # The first period also applies whenever no other one does.
        found = [
            rate
            for number, period in enumerate(periods(source))
            for when in conditions(period.constraint if number else None)
            for rate in rates(when, period.prices)
        ]
    return {"names": names(source.match), "rates": found}


def compact(value: object) -> str:
    return json.dumps(value, separators=(",", ":"))


def main() -> None:
    package = metadata.distribution("genai-prices")
    providers = []
    for provider in data.providers:
        if pattern := endpoint(provider):
            head = compact({"id": provider.id, "endpoint": pattern, "resells": provider.fallback_model_providers or []})
            # Each model has a line, so that a diff shows which prices have changed.
            models = ",\n".join(compact(model(one)) for one in provider.models)
            providers.append(f'{head[:-1]},"models":[\n{models}]}}')
    head = compact({"source": f"genai-prices {package.version} (MIT)", "date": datetime.now(UTC).date().isoformat()})
    TABLE.write_text(head[:-1] + ',"providers":[\n' + ",\n".join(providers) + "]}\n", encoding="utf-8")
    licence = package.read_text("licenses/LICENSE") or sys.exit("The package has no file licenses/LICENSE.")
    NOTICE.write_text(f"The table of prices in mesh-api is generated from https://github.com/pydantic/genai-prices.\n\n{licence}", encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) != 1:
        sys.exit(__doc__)
    main()
