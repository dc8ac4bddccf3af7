"""The network faults of docs/operating/fault-tolerance.md."""
import time

import load
from mesh import NAME, OnSwarm, await_swarm, conditions, cut_off, get, kubectl, metric, pods

CUT_SECONDS = 90
MAX_PAUSE = 30
WORK = [load.scripts, load.prompts, load.prompts, load.artifacts, load.swarmtasks, load.counters]


def leader():
    return get("swarmcluster", NAME)["status"]["mesh"]["leader"]


def primary():
    role = 'redis-cli -h "$POD_IP" --no-auth-warning --user gateway --pass "$(cat /etc/memory/password)" info replication'
    return next(name for name in pods("memory") if "role:master" in kubectl("exec", name, "-c", "memory", "--", "sh", "-c", role))


def busiest(gateway):
    every = pods(gateway)
    return max(every, key=lambda name: metric(every[name], "swarm_llm_call_duration_seconds_count|swarm_memory_requests_total"))


def one_of_each():
    return [leader(), primary(), busiest("memory-gateway"), busiest("model-gateway")]


class Network(OnSwarm):
    spec = {"hiveMind": {"replicas": 3}, "memory": {"type": "redis", "replication": 3, "persistence": True},
            "modelGateway": {"replicas": 2}, "neural": {"enabled": False}}

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        # New JVMs are slow, which would hide the pauses.
        with load.Load(cls, *WORK):
            time.sleep(20)

    def setUp(self):
        await_swarm()

    def cut(self, names, delete=False, waiting=None):
        """Returns the conditions in the middle of the cut. The kind of work `waiting` may pause until 15 s after the repair."""
        with load.Load(self, *WORK) as work:
            time.sleep(10)
            with cut_off(names):
                if delete:
                    kubectl("delete", "pod", "--force", "--grace-period=0", *names)
                time.sleep(CUT_SECONDS / 2)
                meanwhile = conditions()
                time.sleep(CUT_SECONDS / 2)
            repaired = time.monotonic()
            time.sleep(MAX_PAUSE)
            await_swarm()
        longest = work.longest()
        print(f"\n{time.strftime('%T')} {names}: {sum(map(len, work.spans.values()))} results, the slowest in s: {longest}", flush=True)
        if waiting:
            del longest[waiting]
            resumed = min(end for _, end in work.spans[waiting] if end > repaired) - repaired
            print(f"{waiting} resume {resumed:.1f} s after the repair", flush=True)
            self.assertLessEqual(resumed, 15)
        self.assertLessEqual(max(longest.values()), MAX_PAUSE)
        self.assertNotIn("ReplicasReachable", conditions())
        return meanwhile

    def test_leader(self):
        name = leader()
        self.assertIn(name, self.cut([name])["ReplicasReachable"]["message"])

    def test_redis_primary(self):
        self.cut([primary()])

    def test_memory_gateway(self):
        self.cut([busiest("memory-gateway")])

    def test_model_gateway(self):
        self.cut([busiest("model-gateway")])

    def test_mesh_operator(self):
        meanwhile = self.cut(list(pods("operator")), waiting="swarmtasks")
        self.assertEqual("HiveMindUnreachable", meanwhile["Degraded"]["reason"])
        self.assertNotIn("NoLeader", [one["reason"] for one in meanwhile.values()])

    def test_one_of_each(self):
        self.cut(one_of_each())

    def test_one_of_each_deleted(self):
        self.cut(one_of_each(), delete=True)
