"""A frozen Redis: the memory keeps its name, and the swarm and its tasks say what they wait for (docs/reference/memory.md)."""
import os
import signal
import time
from contextlib import contextmanager

from mesh import NAME, OnSwarm, apply, await_swarm, conditions, get, kubectl, pods, run, until

FROZEN_SECONDS = 45
# A new process for each request, which has to resolve the name again.
REQUEST = '''curl -s -m 30 -o /dev/null -w %{http_code} --cacert /etc/swarm/authorities/ca.crt -H "Authorization: Bearer $TOKEN" \\
  "$@" "$SWARM_MEMORY_URL/v1/memory/team/$KEY" || true'''


def request(key, *options):
    token = run(os.environ["SWARM_TEST_COMMAND"], "token").strip()
    return kubectl("exec", "-i", next(iter(pods("agent"))), "--", "sh", "-c", f"read TOKEN; KEY={key}; {REQUEST}", "-", *options, stdin=token + "\n")


def primary():
    role = 'redis-cli -h "$POD_IP" --no-auth-warning --user gateway --pass "$(cat /etc/memory/password)" info replication'
    return next(pod for name, pod in pods("memory").items() if "role:master" in kubectl("exec", name, "-c", "memory", "--", "sh", "-c", role))


@contextmanager
def frozen(pod):
    process = int(run("pgrep", "-f", f"^[^ ]*redis-server[^ ]* {pod['status']['podIP']}:6379"))
    os.kill(process, signal.SIGSTOP)
    try:
        time.sleep(FROZEN_SECONDS)
        yield
    finally:
        os.kill(process, signal.SIGCONT)


def status(task):
    return get("swarmtask", task).get("status", {})


class OneCopy(OnSwarm):
    spec = {"replicas": 1, "hiveMind": {"replicas": 1}, "memory": {"replication": 1}, "neural": {"enabled": False}}

    def test_clients_get_503_and_tasks_wait(self):
        self.assertEqual("201", request("plan", "-X", "PUT", "-d", "kept"))
        long = "seq 30000"
        with frozen(primary()):
            self.assertEqual("503", request("plan"))
            self.assertEqual("MemoryUnavailable", conditions()["MemoryReady"]["reason"])
            apply("SwarmTask", "alone", {"task": long})
            apply("SwarmTask", "graph", {"task": "true", "subtasks": [{"name": "long", "task": long}]})
            for task in "alone", "graph":
                until(f"the reason of {task}", lambda task=task: "waits for the swarm's shared memory: " in status(task).get("message", ""), 90)
                print(status(task)["message"], flush=True)
            self.assert_a_new_gateway_does_not_hide_the_outage()

        await_swarm()
        self.assertEqual("200", request("plan"))
        for task in "alone", "graph":
            until(f"the end of {task}", lambda task=task: status(task)["phase"] == "Completed")
            self.assertNotIn("waits for", status(task).get("message", ""))
        self.assertEqual(100, status("graph")["progress"])

    def assert_a_new_gateway_does_not_hide_the_outage(self):
        kubectl("patch", "swarmcluster", NAME, "--type", "merge", "-p", '{"spec": {"memoryGateway": {"replicas": 2}}}')
        until("the second gateway", lambda: len(pods("memory-gateway")) == 2)
        for _ in range(FROZEN_SECONDS):
            self.assertEqual("False", conditions()["MemoryReady"]["status"])
            time.sleep(1)


class TwoCopies(OnSwarm):
    spec = {**OneCopy.spec, "memory": {"replication": 2}}

    def test_reads_go_on(self):
        self.assertEqual("201", request("plan", "-X", "PUT", "-d", "kept"))
        with frozen(primary()):
            self.assertEqual(["200", "503"], [request("plan"), request("other", "-X", "PUT", "-d", "refused")])
            self.assertEqual("False", conditions(get("swarmcluster", NAME))["MemoryReady"]["status"])
        await_swarm()
