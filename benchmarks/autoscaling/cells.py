"""Feeds traces to TraceRun, and prices its results against an oracle. For seed 1 the Python simulator runs the peers too.

The traces are derived from Azure's LLM inference trace (Patel et al., 2024) and the Numenta Anomaly Benchmark.
"""
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from statistics import geometric_mean

import pandas as pd

SHARED = Path(__file__).resolve().parents[3] / "shared"
scratch = tempfile.TemporaryDirectory()
os.environ.update(SWARM_DATA=str(SHARED / "data"), NUMBA_CACHE_DIR=scratch.name)
sys.dont_write_bytecode = True
sys.path.append(str(SHARED / "prototypes/autoscale"))
import lab, policies, sim, traces  # noqa: E401, E402

PEERS = {"HPA": policies.HpaCpu, "KEDA": policies.Keda, "KPA": policies.Kpa}
# Of a warm agent without work: warmResources of 50m and 128Mi against the 500m and 1Gi of the production profile. At work it costs in full.
STANDBY_PRICE = 1 / 8
rows = []
with subprocess.Popen(sys.argv[3:], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as java:
    for seed in range(1, int(sys.argv[2]) + 1):
        for name in lab.TR[:1] if os.environ.get("SHORT") else lab.TR:
            print(name, seed, file=sys.stderr)
            work = traces.make(name, seed)
            file = Path(scratch.name, "trace.csv")
            # With all digits: KEDA's saw-tooth would amplify a rounding.
            file.write_text("0,0\n" + "".join(map("{!r},{!r}\n".format, work["arr"].tolist(), work["svc"].tolist())))
            print(file, int(work["ev"]), int(work["period"]), file=java.stdin, flush=True)
            for _ in range(15):
                delay, policy, late, agents, standby, changes = java.stdout.readline().split(",")
                row = dict(trace=name, seed=seed, delay=int(delay), policy=policy, late=float(late), agents=float(agents),
                           standby=float(standby), changes=int(changes))
                oracle = lab.ORA[name][lab.DS.index(row["delay"])]
                row.update(cost=(row["agents"] - (1 - STANDBY_PRICE) * row["standby"]) / oracle, full_cost=row["agents"] / oracle)
                if seed == 1 and policy in PEERS:
                    other = sim.metrics(sim.run(work, row["delay"], PEERS[policy]()), work["ev"])
                    row.update(python_late=other["viol"], python_agents=other["meanpaid"])
                rows.append(row)

runs = pd.DataFrame(rows).sort_values(["seed", "trace", "delay", "policy"])
runs.to_csv(Path(sys.argv[1], "traces.csv"), index=False, float_format="%.4g")
cells = runs.groupby(["policy", "trace", "delay"], as_index=False).mean()
for title, some in ("all cells", cells), ("delay 5 s", cells[cells.delay == 5]):
    print(title, some.groupby("policy").agg(on_time=("late", lambda late: (late <= 0.01).sum()), worst=("late", "max"),
                                            cost=("cost", geometric_mean), full_cost=("full_cost", geometric_mean)), sep="\n")
print("largest difference from Python: cost", (runs.agents / runs.python_agents - 1).abs().max(), "late", (runs.late - runs.python_late).abs().max())
