"""Three people share a swarm in a restricted namespace, as docs/operating/teams.md describes."""
import json
import os
import re
import subprocess
import tempfile
import time
from pathlib import Path

import httpx
from mesh import NAME, ROOT, OnSwarm, Provider, apply, await_swarm, get, kubectl, run, until

BLOCKS = re.findall(r"```bash cluster\n(.*?)```", (ROOT / "docs/operating/teams.md").read_text(), re.S)
#: Prints the name of each thing that it can read. The brackets keep grep from finding the script itself.
PROBE = ("agent=$(grep -ls 'swarm.agent.Mai[n]' /proc/[0-9]*/cmdline | cut -d/ -f3); can() { (eval \"$2\") &>/dev/null && echo $1; }; "
         "can token 'cat /var/run/secrets/swarm/token'; can kubernetes 'cat /var/run/secrets/kubernetes.io/serviceaccount/token'; "
         "can folder 'cat /workspace/*/work/marker'; can variable 'grep -qa MARKE[R]=1 /proc/*/environ'; "
         "can environment 'cat /proc/$agent/environ'; can memory 'cat /proc/$agent/maps || : </proc/$agent/mem'; "
         "can root 'cat /proc/$agent/root/var/run/secrets/swarm/token'; echo end")


class ShellUser(Provider):
    """Runs the line `RUN COMMAND` of its prompt, and answers with the output."""
    outputs = []

    def do_POST(self):
        messages = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["messages"]
        if messages[-1]["role"] == "tool":
            self.outputs.append(messages[-1]["content"])
            message = {"content": messages[-1]["content"]}
        else:
            arguments = json.dumps({"command": re.search("RUN (.*)", messages[-1]["content"])[1]})
            message = {"tool_calls": [{"id": "1", "type": "function", "function": {"name": "shell", "arguments": arguments}}]}
        self.answer({"choices": [{"finish_reason": "stop", "message": {"role": "assistant", **message}}],
                     "usage": {"prompt_tokens": 100, "completion_tokens": 10}})


class Team(OnSwarm):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        kubectl("label", "namespace", "default", "pod-security.kubernetes.io/enforce=restricted")
        cls.addClassCleanup(kubectl, "label", "namespace", "default", "pod-security.kubernetes.io/enforce-")
        run("bash", "-ec", BLOCKS[0])
        cls.addClassCleanup(kubectl, "delete", "rolebinding", "swarm-editors", "swarm-viewers")
        for person in ("ada", "bob", "eve"):
            cls.create_kubeconfig(person)
        cls.spec = {"topology": "mesh", "replicas": 1, "kubernetesAccess": {"agents": True}, "neural": {"enabled": False},
                    "hiveMind": {"replicas": 1, "backupEnabled": True}, "memory": {"replication": 1, "persistence": True},
                    "agentTemplate": {"maxConcurrentTasks": 4, "llm": {"endpoint": cls.serve(ShellUser) + "/v1", "model": "scripted"}}}
        super().setUpClass()

    @classmethod
    def create_kubeconfig(cls, person):
        """The cluster signs a certificate for the person. The kubeconfig's user has another name."""
        run("bash", "-ec", f"""cd {cls.folder}
            request=$(openssl req -newkey rsa:2048 -nodes -keyout {person}.key -subj /CN={person}@example.com | base64 -w0)
            printf 'apiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\nmetadata: {{name: {person}}}\nspec: %s' \
              "{{request: $request, signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}}" | kubectl create -f -
            kubectl certificate approve {person}
            kubectl wait --for=jsonpath=.status.certificate csr/{person} -o 'jsonpath={{.status.certificate}}' | base64 -d >{person}.crt
            kubectl delete csr {person}""")
        config = json.loads(kubectl("config", "view", "--flatten", "--minify", "-o", "json"))
        config["users"][0]["user"] = {"client-certificate": f"{person}.crt", "client-key": f"{person}.key"}
        (cls.folder / person).write_text(json.dumps(config))

    @staticmethod
    def delete_swarm():
        kubectl("delete", "swarmtasks,swarmclusters", "--all", "--cascade=foreground")
        kubectl("delete", "pvc,secret", "-l", f"swarm.claudeflow.io/cluster={NAME}")

    def command(self, person, script, *arguments):
        path = f"{Path(os.environ['SWARM_TEST_COMMAND']).parent}:{os.environ['PATH']}"
        return ["env", "-C", ROOT, f"KUBECONFIG={self.folder / person}", f"PATH={path}", "bash", "-ec", script, "-", *arguments]

    def typed(self, *command):
        return run(*self.command(*command)).strip()

    def console(self, person):
        process = self.enterContext(subprocess.Popen(self.command(person, "exec swarm console 2>&1"), stdout=subprocess.PIPE, text=True))
        self.addCleanup(process.terminate)
        url, code = next(filter(None, (re.search(r"(http://\S+)/#code=(\S+)", line) for line in process.stdout))).groups()
        client = self.enterContext(httpx.Client(base_url=url + "/api", trust_env=False, timeout=120))
        client.headers["Authorization"] = "Bearer " + client.post("session", json={"code": code}).json()["token"]
        return client

    def test_a_sandboxed_job_reads_nothing_of_others(self):
        other = self.swarm.submit("touch marker; MARKER=1 sleep 600", sandbox=True)
        self.addCleanup(other.cancel)
        until("the marker", lambda: "variable" in self.swarm.run(PROBE))
        self.assertEqual("token kubernetes folder variable environment memory root end".split(), self.swarm.run(PROBE).split())
        ShellUser.outputs.clear()
        self.assertIn("+++ b/examples/shop/cart.py", self.typed("ada", """
            swarm task submit --wait --name shop --input examples/shop --tool shell --prompt "RUN $1" --candidates 3 \
              --setup 'uv venv -q; . .venv/bin/activate' --check 'python -m unittest discover examples/shop'
            swarm task diff shop""", "sed -i 's/ + / * /' examples/shop/cart.py; " + PROBE))
        self.assertEqual({"end"}, set(ShellUser.outputs))
        self.assertNotIn("warnings", get("swarmtask", "shop")["status"])

    def test_an_image_of_the_user_has_the_sandbox_too(self):
        apply("SwarmTask", "own", {"task": PROBE, "sandbox": True, "executorImage": "local/debian:12", "executorRuntime": "inject"})
        self.addCleanup(kubectl, "delete", "swarmtask", "own")
        self.assertEqual("end", self.typed("ada", "swarm task wait own"))

    def test_editors_follow_the_page_and_a_viewer_only_looks(self):
        for person in ("ada", "bob"):
            self.assertRegex(self.typed(person, BLOCKS[1]), r"(?s)hello\nhello\n.* kubectl .* client ")
        self.assertRegex(self.typed("eve", "kubectl get swc,swa,swt; swarm status; swarm task list"), "(?s)TASKS .*ada@.*bob@")
        self.assertNotIn("ada@", self.typed("eve", "swarm task list -o wide --by bob@example.com"))
        for refused in ("kubectl get swarmmemories", "swarm task submit -- true", "swarm usage"):
            self.assertIn("forbidden", self.typed("eve", f"! {refused} 2>&1"))

    def test_one_task_does_not_wait_for_a_thousand_items(self):
        self.typed("ada", 'swarm apply -f - <<<"$1"', json.dumps({
            "apiVersion": "swarm.claudeflow.io/v1alpha1", "kind": "SwarmTask", "metadata": {"name": "many"},
            "spec": {"subtasks": [{"name": "each", "task": "sleep 1", "items": list(map(str, range(1000)))}]}}))
        self.addCleanup(self.typed, "ada", "swarm task cancel many")
        until("the first item", lambda: get("swarmtask", "many").get("status", {}).get("attempts"))
        begin = time.monotonic()
        self.assertEqual("one", self.typed("bob", "swarm task submit --wait -- echo one"))
        done = get("swarmtask", "many")["status"]["subtasks"][0]["done"]
        print(f"the single task took {time.monotonic() - begin:.1f} s, and ended after {done} items")
        self.assertLess(int(done.split("/")[0]), 500)

    def test_the_names_outlive_a_restart_and_a_restore(self):
        self.console("ada").post("tasks", json={"name": "asks", "script": "RUN echo 1", "executor": "llm", "tool": "shell"})
        self.typed("bob", 'python3 -c "$1"', """from swarm_client import Swarm
Swarm().submit("RUN echo 2", name="python", executor="llm", tools=["shell"], approve=["shell"])""")
        for person, task in (("bob", "asks"), ("ada", "python")):
            self.typed(person, f"for _ in $(seq 9); do swarm task approve {task} && break; done; swarm task wait {task} --wait-timeout 1m")

        def names():
            console = self.console("bob")
            found = [console.get(f"tasks/{task}").raise_for_status().json()["status"] for task in ("asks", "python")]
            resource = get("swarmtask", "asks")
            found.append({**resource["status"], "submittedBy": resource["metadata"]["annotations"]["swarm.claudeflow.io/submitted-by"]})
            return [(task["submittedBy"], call["by"], call["at"]) for task in found for call in task["decidedApprovals"]]

        before = names()
        ada, bob = "ada@example.com", "bob@example.com"
        self.assertEqual([(ada, bob), (bob, ada), (ada, bob)], [entry[:2] for entry in before])
        self.assertEqual([bob], [one["name"] for one in json.loads(self.typed("bob", "swarm usage --by me -o json"))["people"]])
        kubectl("delete", "pods", "-l", "component in (hivemind, operator)")
        await_swarm()
        self.assertEqual(before, names())
        kubectl("delete", "swarmcluster", NAME)
        kubectl("delete", "swarmtasks", "--all")
        apply("SwarmCluster", NAME, {**self.spec, "hiveMind": {**self.spec["hiveMind"], "restoreFrom": "latest"}})
        await_swarm()
        self.assertEqual(before, names())
