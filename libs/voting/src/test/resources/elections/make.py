#!/usr/bin/env python3
"""Makes ranked.csv: elections by chance and what pref_voting (PyPI) says of them.

pip install pref_voting && ./make.py > ranked.csv

Columns: the ballots, each a ranking of all options; then the winners by Borda, by Schulze (there: beat path) and by instant run-off
(of several last options the one with the greatest number leaves), and the Condorcet winner, or nothing.
"""
import random

from pref_voting.iterative_methods import instant_runoff_tb
from pref_voting.margin_based_methods import beat_path
from pref_voting.profiles import Profile
from pref_voting.scoring_methods import borda


def shown(options):
    return "+".join(str(option) for option in sorted(options))


random.seed(2026)
for _ in range(600):
    options = random.randint(2, 6)
    ballots = [random.sample(range(options), options) for _ in range(random.randint(2, 9))]
    profile = Profile(ballots)
    condorcet = profile.condorcet_winner()
    print(",".join([
        " ".join("".join(str(option) for option in ballot) for ballot in ballots),
        shown(borda(profile)),
        shown(beat_path(profile)),
        shown(instant_runoff_tb(profile, tie_breaker=list(reversed(range(options))))),
        "" if condorcet is None else str(condorcet),
    ]))
