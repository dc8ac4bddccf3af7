"""What docs/operating/scaling-services.md promises."""
import os
import re
import time

import load
from mesh import NAME, ROOT, OnSwarm, Provider, await_pods, get, kubectl, metric, on_node, patch, pods, run, until


def scale(component, count, kind="deployment"):
    kubectl("scale", f"{kind}/{NAME}-{component}", f"--replicas={count}")


def containers(other_than):
    return {name: [one["containerID"] for one in pod["status"]["containerStatuses"]]
            for name, pod in pods().items() if pod["metadata"]["labels"]["component"] != other_than}


class Scaling(OnSwarm):
    spec = {"hiveMind": {"replicas": 1}, "memory": {"type": "redis", "persistence": True, "agentQuota": "1Mi"}, "neural": {"enabled": True}}

    def out_and_in(self, component, counters, resize=scale, with_three=lambda: None):
        others = containers(component)
        with load.Load(self, load.logs, load.prompts, load.prompts, load.artifacts, load.increments, load.inferences) as work:
            time.sleep(5)
            begin = time.monotonic()
            resize(component, 3)
            await_pods(component, 3)
            print(f"\n{component}: three pods are ready after {time.monotonic() - begin:.0f} s")
            replicas = pods(component).values()
            before = {counter: [metric(pod, counter) for pod in replicas] for counter in counters}
            self.assertLess(time.monotonic() - begin, 45, "the pods have started too slowly")
            time.sleep(begin + 60 - time.monotonic())
            for counter in counters:
                served = [int(metric(pod, counter) - earlier) for pod, earlier in zip(replicas, before[counter])]
                print(f"{counter} from then until a minute after the scaling: {served}", flush=True)
                self.assertGreaterEqual(min(served), max(1, sum(served) / 6))
            with_three()
            resize(component, 1)
            await_pods(component, 1)
            time.sleep(10)
        print(f"{sum(map(len, work.spans.values()))} results, the slowest in s: {work.longest()}", flush=True)
        self.assertEqual(others, containers(component))

    def test_memory_gateway(self):
        by_proxy_and_agents = [f'swarm_memory_requests_total.*"{operation}"' for operation in ("increment", "log")]
        self.out_and_in("memory-gateway", by_proxy_and_agents, with_three=self.one_quota_for_all)

    def one_quota_for_all(self):
        addresses = " ".join(pod["status"]["podIP"] for pod in pods("memory-gateway").values())
        statuses = self.swarm.run(f"""
            head -c 300000 /dev/urandom >value
            for round in 1 2; do for pod in {addresses}; do
              curl -s -o /dev/null -w '%{{http_code}} ' --connect-to ::$pod: -H "Authorization: Bearer $(cat $SWARM_TOKEN_FILE)" \\
                -T value $SWARM_MEMORY_URL/v1/memory/quota/$round-$pod
            done; done""")
        self.assertEqual(["201"] * 3 + ["507"] * 3, statuses.split())

    def test_model_gateway(self):
        """Slow calls are neither given up nor repeated, also on the pods that stop."""
        words, slow = [f"slow{n}" for n in range(6)], []

        def ask():
            slow.extend(self.swarm.submit(f"think 45 s and say {word}", executor="llm") for word in words)
            until("the slow calls", lambda: set(words) <= set(Provider.words))

        self.out_and_in("model-gateway", ["swarm_llm_call_duration_seconds_count"], with_three=ask)
        self.assertEqual(words, [task.result(60) for task in slow])
        self.assertEqual(len(set(Provider.words)), len(Provider.words))

    def test_neural(self):
        self.addCleanup(patch, {"neural": {"replicas": None}, "modelGateway": None})
        self.out_and_in("neural", ["swarm_neural_inference_duration_count"],
                        lambda _, count: patch({"neural": {"replicas": count}, "modelGateway": {"replicas": 1}}))

    def test_the_hpa_of_the_manual(self):
        self.addCleanup(await_pods, "memory-gateway", 1)
        self.addCleanup(scale, "memory-gateway", 1)
        run("bash", "-ec", re.search(r"```bash cluster\n(kubectl apply.*?)```", (ROOT / "docs/operating/scaling-services.md").read_text(), re.S)[1])
        self.addCleanup(kubectl, "delete", "hpa", f"{NAME}-memory-gateway")
        token = run(os.environ["SWARM_TEST_COMMAND"], "token").strip()
        [first] = pods("memory-gateway").values()
        url = f"https://{first['status']['podIP']}:7446/v1/memory/team/plan"

        def scaled_under_load():
            on_node("wrk", "-t1", "-c32", "-d15s", "-H", f"Authorization: Bearer {token}", url)
            return get("deployment", f"{NAME}-memory-gateway")["status"].get("readyReplicas", 0) > 1

        until("more gateways", scaled_under_load, 180)
        print("\n" + kubectl("get", "hpa", f"{NAME}-memory-gateway"), flush=True)

    def test_a_number_outlives_a_new_operator_and_new_pods(self):
        """An upgrade is both."""
        scale("memory-gateway", 2)
        await_pods("memory-gateway", 2)
        old = set(pods("memory-gateway"))
        kubectl("-n", "swarm-system", "rollout", "restart", "deployment/swarm-operator")
        kubectl("-n", "swarm-system", "rollout", "status", "deployment/swarm-operator")
        with load.Load(self, load.logs, load.artifacts, load.increments):
            patch({"componentPods": {"memory-gateway": {"annotations": {"changed": str(time.time())}}}})
            until("new pods", lambda: old.isdisjoint(pods("memory-gateway")))
            await_pods("memory-gateway", 2)
        patch({"memoryGateway": {"replicas": 1}})
        await_pods("memory-gateway", 1)
        patch({"memoryGateway": None})

    def test_undone_scaling_names_the_field(self):
        scale("neural", 2, "statefulset")
        until("the Event", lambda: "spec.neural.replicas" in kubectl("get", "events", "--field-selector=reason=ScalingUndone"))
        await_pods("neural", 1)
