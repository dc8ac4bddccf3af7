"""Checks that the replicas of a swarm are spread over zones, and that draining nodes never takes their majority."""

import subprocess
from collections import Counter

from fake_cluster import fake_cluster, wait_until

GROUPS = ("hivemind", "memory")


def ready(cluster, component):
    """The nodes of a component's pods that run."""
    pods = cluster.items("v1", "Pod", f"labelSelector=component%3D{component}&fieldSelector=status.phase%3DRunning")
    return [pod["spec"]["nodeName"] for pod in pods if "deletionTimestamp" not in pod["metadata"]]


def check(zones):
    with fake_cluster() as cluster:
        cluster.add_nodes(zones)
        claims = [f"{group}-{ordinal}" for group in GROUPS for ordinal in range(3)] + ["neural-0", "backup-0"]
        cluster.add_volumes(("default", f"data-research-swarm-{claim}") for claim in claims)
        wait_until("the nodes are ready", lambda: not any(node["spec"].get("taints") for node in cluster.items("v1", "Node")), 120)
        cluster.start_cluster_operator()
        cluster.kubectl("apply", "-f", "examples/hivemind-cluster.yaml")

        def complete():
            return all(len(ready(cluster, group)) == 3 for group in GROUPS)

        wait_until("all replicas run", complete, 120)
        for group in GROUPS:
            placed = sorted(zones[int(node.removeprefix("node-"))] for node in ready(cluster, group))
            print(f"{len(zones)} nodes: {group} runs in the zones {placed}")
            assert placed == ["a", "b", "c"]

        # Without a free node an evicted replica cannot come back, so each eviction shows.
        cluster.kubectl("cordon", "-l", "kubernetes.io/hostname")
        for node in sorted(set(ready(cluster, "hivemind"))):
            shared = {group: Counter(ready(cluster, group))[node] for group in GROUPS}
            try:
                cluster.kubectl("drain", node, "--delete-emptydir-data", "--timeout=15s")
                outcome = "drained"
            except subprocess.CalledProcessError:
                outcome = "refused"
            left = {group: len(ready(cluster, group)) for group in GROUPS}
            print(f"{node} with {shared}: {outcome}, ready are {left}")
            assert min(left.values()) >= 2
        assert len(ready(cluster, "hivemind")) == 2
        cluster.kubectl("uncordon", "-l", "kubernetes.io/hostname")
        wait_until("all replicas run again", complete, 120)


check(["a", "b", "c"])
check(["a", "a", "a", "b", "b", "c"])
