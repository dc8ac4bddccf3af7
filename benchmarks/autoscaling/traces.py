"""Derives workloads from public data sets. Each keeps 20 agents busy on average, if an agent runs one step at a time."""
from pathlib import Path
from typing import NamedTuple, TypeAlias

import numpy as np
import pandas as pd
from numpy.typing import NDArray

Floats: TypeAlias = NDArray[np.float64]
MEAN_AGENTS = 20
MAX_AGENTS = 90
# An hour of requests is repeated five times, in six blocks whose order is shuffled after the first time.
CYCLES = 5
BLOCKS = 6
# The copy of a request takes as long as one of so many requests before or after it.
NEIGHBOURS = 50


class Trace(NamedTuple):
    """In seconds, by arrival."""

    arrivals: Floats
    durations: Floats


class Random:
    """SplitMix64, whose numbers are the same in every version of numpy."""

    def __init__(self, seed: int) -> None:
        self.seed = np.uint64(seed)
        self.taken = 0

    def uniform(self, count: int) -> Floats:
        state = self.seed + np.arange(self.taken + 1, self.taken + count + 1, dtype=np.uint64) * np.uint64(0x9E3779B97F4A7C15)
        self.taken += count
        for shift, factor in (30, 0xBF58476D1CE4E5B9), (27, 0x94D049BB133111EB), (31, 1):
            state = (state ^ (state >> np.uint64(shift))) * np.uint64(factor)
        return np.asarray((state >> np.uint64(11)) / 2**53, dtype=np.float64)

    def shuffled(self, count: int) -> list[int]:
        order = list(range(count))
        for last in range(count - 1, 0, -1):
            other = int(self.uniform(1)[0] * (last + 1))
            order[last], order[other] = order[other], order[last]
        return order


def azure(data: Path, service: str) -> Trace:
    """The requests of one service, for a model that reads 5,000 tokens a second and writes 60."""
    table = pd.read_csv(data / f"azure-llm/AzureLLMInferenceTrace_{service}.csv", parse_dates=["TIMESTAMP"])
    return Trace((table.TIMESTAMP - table.TIMESTAMP.iloc[0]).dt.total_seconds().to_numpy(),
                 (table.ContextTokens / 5000 + table.GeneratedTokens / 60).to_numpy())


def repeated(source: Trace, random: Random, jitter: float) -> Trace:
    """Copies each request as often as the load needs, and moves each copy by up to `jitter` seconds."""
    length, count = source.arrivals[-1], len(source.arrivals)
    copies = MEAN_AGENTS / (source.durations.sum() / length)
    block_length = length / BLOCKS
    block = np.minimum((source.arrivals / block_length).astype(int), BLOCKS - 1)
    arrivals, durations = [], []
    for cycle in range(CYCLES):
        starts = np.argsort(random.shuffled(BLOCKS) if cycle else list(range(BLOCKS))) * block_length
        moved = source.arrivals - block * block_length + starts[block]
        chosen: NDArray[np.intp] = np.repeat(np.arange(count), np.floor(copies + random.uniform(count)).astype(int))
        arrivals.append(np.mod(moved[chosen] + (random.uniform(len(chosen)) * 2 - 1) * jitter, length) + cycle * length)
        neighbour = chosen + np.floor((random.uniform(len(chosen)) * 2 - 1) * NEIGHBOURS).astype(int)
        durations.append(source.durations[np.clip(neighbour, 0, count - 1)])
    order = np.argsort(np.concatenate(arrivals), kind="stable")
    return Trace(np.concatenate(arrivals)[order], np.concatenate(durations)[order])


def poisson(counts: Floats, seconds_each: float, durations: Floats, random: Random) -> Trace:
    """Random arrivals whose rate follows the counts, by rescaling the time of a Poisson process."""
    rates = np.minimum(counts / counts.mean() * MEAN_AGENTS, MAX_AGENTS) / durations.mean()
    seconds = np.arange(len(counts) * seconds_each + 1)
    rate = np.interp(seconds, (np.arange(len(counts)) + 0.5) * seconds_each, rates)
    expected = np.concatenate([[0], np.cumsum((rate[1:] + rate[:-1]) / 2)])
    numbers = random.uniform(2 * (int(expected[-1] * 1.05) + 1000))
    events = np.cumsum(-np.log1p(-numbers[0::2]))
    arrivals = np.interp(events[events < expected[-1]], expected, seconds)
    return Trace(arrivals, durations[(numbers[1::2][:len(arrivals)] * len(durations)).astype(int)])


def make(data: Path, name: str, seed: int) -> Trace:
    """The trace conv, code, taxi (two weeks, 30 times as fast) or elb (one week, 20 times as fast)."""
    random = Random(seed)
    if name in ("conv", "code"):
        return repeated(azure(data, name), random, 30 if name == "code" else 5)
    durations = azure(data, "conv").durations
    if name == "taxi":
        rides = pd.read_csv(data / "nab/data/realKnownCause/nyc_taxi.csv").query("'2014-10-20' <= timestamp < '2014-11-03'")
        return poisson(rides.value.to_numpy(float), 60, durations, random)
    requests = pd.read_csv(data / "nab/data/realAWSCloudwatch/elb_request_count_8c0756.csv")
    return poisson(requests.value.to_numpy(float)[-7 * 288:], 15, durations, random)
