"""Measures the operators on fake nodes. Each measurement has a new control plane and a new operator.

swarms: each has its own namespace, three replicas of the hive-mind and three agents. The time runs from the first SwarmCluster until all
objects exist; Kubernetes' controllers start only after that. The minimal client posts copies of the same objects over 16 connections.
The rest is measured once all pods run. The pods are fake, so no mesh operator reports, and the swarms stay in the phase Starting.

The operator's processor time for one swarm is measured twice: for its creation, without the start of the process; and for one more
reconciliation of a running swarm, which an annotation causes. With several sizes, the script fails if either is more than 1.3 times as long at
the last size as at the first.

agents: the time from the start of the mesh operator until every agent has a pod. There is no hive-mind, so the agents do not connect.
"""

import os
import re
import subprocess
import sys
import time
from pathlib import Path

from fake_cluster import API, JDK, FakeCluster, Object, fake_cluster, path, resource, wait_until

RBAC = "rbac.authorization.k8s.io/v1"
KINDS = [("v1", "Secret"), ("v1", "ConfigMap"), ("v1", "ServiceAccount"), ("v1", "Service"), (RBAC, "Role"), (RBAC, "RoleBinding"),
         ("policy/v1", "PodDisruptionBudget"), ("networking.k8s.io/v1", "NetworkPolicy"), ("apps/v1", "Deployment"),
         ("apps/v1", "StatefulSet"), (API, "SwarmAgent")]
AGENTS = 3
REST_SECONDS = 2 if os.environ.get("SHORT") else 60
# Each size gets as many reconciliations, so that the compiler and the collector have the same share in them.
RECONCILIATIONS = 20 if os.environ.get("SHORT") else 2000
# The same swarms are changed at each size, because a reconciliation does more work if the swarm's last one is over 30 seconds ago.
CHANGED_SWARMS = 50
MAX_GROWTH = 1.3


def report(part: str, size: int, figure: str, value: float, unit: str) -> None:
    print(f"{part},{size},{figure},{value:.2f},{unit}", flush=True)


def processor_seconds(process: int) -> float:
    fields = Path(f"/proc/{process}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def requests(cluster: FakeCluster) -> int:
    """The operators are the only clients with a ServiceAccount."""
    metrics = cluster.request("GET", "/metrics", accept="text/plain").decode()
    return sum(map(int, re.findall(r'flowcontrol_dispatched_requests_total\{flow_schema="service-accounts".* (\d+)', metrics)))


def wait_until_idle(process: int, seconds: float) -> None:
    def idle() -> bool:
        before = processor_seconds(process)
        time.sleep(seconds)
        return processor_seconds(process) - before < seconds / 10

    wait_until("the operator is idle", idle, pause=0)


def reconciliation_seconds(cluster: FakeCluster, process: int, namespaces: list[str]) -> float:
    """Changes one swarm after the other, so that the operator does not merge two changes into one reconciliation."""
    before = processor_seconds(process)
    for number in range(RECONCILIATIONS):
        url = path(API, "SwarmCluster", namespaces[number % len(namespaces)]) + "/swarm"
        cluster.request("PATCH", url, {"metadata": {"annotations": {"example.com/change": str(number)}}})
        time.sleep(0.02)
    wait_until_idle(process, 1)
    return (processor_seconds(process) - before) / RECONCILIATIONS


def report_rest(cluster: FakeCluster, process: int, part: str, size: int) -> None:
    wait_until_idle(process, 5)
    seconds, asked = processor_seconds(process), requests(cluster)
    time.sleep(REST_SECONDS)
    report(part, size, "processor at rest", 100 * (processor_seconds(process) - seconds) / REST_SECONDS, "% of a core")
    report(part, size, "requests at rest", (requests(cluster) - asked) / REST_SECONDS, "per second")
    live = subprocess.run([JDK / "jcmd", str(process), "GC.class_histogram"], check=True, capture_output=True, text=True).stdout
    report(part, size, "live heap", int(live.split()[-1]) / 2**20, "MiB")


def copy(stored: Object) -> Object:
    metadata = {key: value for key, value in stored["metadata"].items()
                if key in ("name", "namespace", "labels", "annotations", "ownerReferences")}
    return {key: value for key, value in stored.items() if key != "status"} | {"metadata": metadata}


def swarms(count: int) -> dict[str, float]:
    """Returns the processor times for one swarm, in seconds."""
    names = [f"team-{number}" for number in range(count)]
    namespaces = [resource("v1", "Namespace", name) for name in names]
    clusters = [resource(API, "SwarmCluster", "swarm", name, spec={"topology": "mesh", "replicas": AGENTS}) for name in names]
    with fake_cluster() as cluster:
        cluster.create(namespaces)
        operator = cluster.start_cluster_operator()
        wait_until_idle(operator, 1)
        started = processor_seconds(operator)
        begun = time.monotonic()
        cluster.create(clusters)
        # These three kinds are created last.
        last = {(API, "SwarmAgent"): AGENTS * count, ("apps/v1", "StatefulSet"): count, ("apps/v1", "Deployment"): count}
        wait_until("all objects exist", lambda: all(cluster.count(*kind) == wanted for kind, wanted in last.items()))
        by_operator = time.monotonic() - begun
        until_then = processor_seconds(operator)
        objects = [copy(item) for kind in KINDS for item in cluster.items(*kind, "labelSelector=swarm.claudeflow.io/cluster")]
        report("swarms", count, "objects", len(objects), "objects")
        report("swarms", count, "objects exist", by_operator, "s")
        report("swarms", count, "processor until then", until_then, "s")
        cluster.add_volumes((name, f"data-swarm-hivemind-{ordinal}") for name in names for ordinal in range(3))
        cluster.add_nodes(["a", "b", "c"])
        wait_until("all pods run", lambda: cluster.running_pods() == 4 * count, pause=5)
        report_rest(cluster, operator, "swarms", count)
        for_one = {"to create": (until_then - started) / count, "to reconcile": reconciliation_seconds(cluster, operator, names[:CHANGED_SWARMS])}
        for work, seconds in for_one.items():
            report("swarms", count, f"processor {work} one swarm", 1000 * seconds, "ms")
    with fake_cluster() as cluster:
        cluster.create(namespaces)
        # The API server delays each new resource by two seconds while its definition is less than five seconds old.
        time.sleep(6)
        begun = time.monotonic()
        cluster.create(clusters + objects)
        by_client = time.monotonic() - begun
    report("swarms", count, "objects exist by the minimal client", by_client, "s")
    report("swarms", count, "rate against the minimal client", by_client / by_operator, "times")
    return for_one


def agents(count: int) -> None:
    with fake_cluster() as cluster:
        cluster.add_volumes([("default", "data-swarm-hivemind-0")])
        cluster.add_nodes(["a", "b", "c"])
        cluster.start_cluster_operator(OPERATOR_CERTIFICATE_LIFE="0s")
        begun = time.monotonic()
        cluster.create([resource(API, "SwarmCluster", "swarm", "default", spec={"topology": "mesh", "replicas": count, "hiveMind": {"replicas": 1}})])
        wait_until("all agents exist", lambda: cluster.count(API, "SwarmAgent") == count and cluster.running_pods() == 2)
        report("agents", count, "SwarmAgents exist", time.monotonic() - begun, "s")
        uid = cluster.items(API, "SwarmCluster")[0]["metadata"]["uid"]
        begun = time.monotonic()
        operator = cluster.start_operator("default", "swarm-mesh-operator", OPERATOR_ROLE="mesh", SWARM_CLUSTER="swarm", SWARM_CLUSTER_UID=uid)
        wait_until("all pods exist", lambda: cluster.count("v1", "Pod") == count + 2)
        report("agents", count, "pods exist", time.monotonic() - begun, "s")
        wait_until("all pods run", lambda: cluster.running_pods() == count + 2, pause=2)
        report_rest(cluster, operator, "agents", count)


def main(sizes: list[int]) -> None:
    print("part,size,figure,value,unit")
    for_one = []
    for size in sizes:
        for_one.append(swarms(size))
        agents(2 * size)
    if len(sizes) > 1:
        growth = {work: seconds / for_one[0][work] for work, seconds in for_one[-1].items()}
        for work, times in growth.items():
            report("swarms", sizes[-1], f"processor {work} one swarm against {sizes[0]} swarms", times, "times")
        if max(growth.values()) > MAX_GROWTH:
            sys.exit(f"the processor time for one swarm is more than {MAX_GROWTH} times as long at {sizes[-1]} swarms as at {sizes[0]}")


main([int(size) for size in sys.argv[1:]])
