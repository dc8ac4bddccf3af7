"""Pods that a webhook changes, as a service mesh does (docs/operating/company-clusters.md)."""
import base64
import ipaddress
import json
import os
import ssl
import tempfile
from http.server import BaseHTTPRequestHandler
from pathlib import Path

from mesh import HOST, OnSwarm, apply, get, kubectl, pods, run, until

BUSYBOX = "local/busybox:1"
RULE = f"ip -{ipaddress.ip_address(HOST).version} rule"
FOREVER = "trap 'exit 7' TERM; echo I am the sidecar; while sleep 1; do :; done"


def container(name, script, **more):
    root = {"runAsUser": 0, "runAsNonRoot": False, "capabilities": {"add": ["NET_ADMIN"]}}
    return {"name": name, "image": BUSYBOX, "command": ["sh", "-ec", script], "securityContext": root, **more}


# What is put before and after the pod's own containers, and before its init containers.
SIDECARS = {
    "first": ([container("a-proxy", FOREVER)], [], []),
    "last": ([], [container("z-proxy", FOREVER)], []),
    "native": ([], [], [container("a-proxy", FOREVER, restartPolicy="Always")]),
    "late": ([container("a-proxy", f"sleep 15; {RULE} del pref 9; {FOREVER}")], [], [container("redirect", f"{RULE} add pref 9 type unreachable")]),
}


class Webhook(BaseHTTPRequestHandler):
    """The name of a task begins with the kind of its sidecar. The network of all other pods works only 15 s after their start."""

    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["request"]
        pod = request["object"]
        task = pod["metadata"].get("annotations", {}).get("swarm.claudeflow.io/task-name", "late")
        before, after, init = SIDECARS[task.split("-")[0]]
        patch = [{"op": "add", "path": "/spec/containers", "value": before + pod["spec"]["containers"] + after},
                 {"op": "add", "path": "/spec/initContainers", "value": init + pod["spec"].get("initContainers", [])}]
        response = {"uid": request["uid"], "allowed": True, "patchType": "JSONPatch", "patch": base64.b64encode(json.dumps(patch).encode()).decode()}
        body = json.dumps({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": response}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


def swarm(*words):
    return run(os.environ["SWARM_TEST_COMMAND"], *words)


class Sidecars(OnSwarm):
    spec = {"replicas": 1, "hiveMind": {"replicas": 3}, "memory": {"replication": 1}, "neural": {"enabled": False}}

    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", folder / "key", "-out", folder / "certificate",
            "-subj", "/CN=webhook", "-addext", f"subjectAltName=IP:{HOST}")
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(folder / "certificate", folder / "key")
        hook = {"name": "sidecars.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None", "timeoutSeconds": 30,
                "clientConfig": {"url": cls.serve(Webhook, tls), "caBundle": base64.b64encode((folder / "certificate").read_bytes()).decode()},
                "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "default"}},
                "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]}
        kubectl("apply", "-f", "-", stdin=json.dumps({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration",
                                                      "metadata": {"name": "sidecars"}, "webhooks": [hook]}))
        cls.addClassCleanup(kubectl, "delete", "mutatingwebhookconfiguration", "sidecars")
        super().setUpClass()

    def test_all_services_have_started_without_a_network(self):
        for name, pod in pods().items():
            self.assertEqual("a-proxy", pod["spec"]["containers"][0]["name"], name)
        self.assertIn("connected to the hivemind", swarm("logs", next(iter(pods("agent")))))

    def jobs_end(self, sidecar, place, image):
        stays = "trap 'exit 0' TERM; while sleep 1; do :; done"
        cases = {"completes": ("echo 42 >/dev/termination-log" if image else "echo 42", {}, {"phase": "Completed", "exitCode": 0}),
                 "prints": ("echo result", {}, {"phase": "Completed", "exitCode": 0}),
                 "fails": ("exit 3", {}, {"phase": "Failed", "exitCode": 3}),
                 "times-out": (stays, {"timeout": "20s"}, {"phase": "Failed"}),
                 "is-cancelled": (stays, {}, {"phase": "Cancelled"})}
        prefix = f"{sidecar}-{place}-"
        for case, (script, more, _) in cases.items():
            apply("SwarmTask", prefix + case, {"task": f"echo the log of {case} >&2; {script}", "execution": "job", "retries": {"limit": 0},
                                               **image, **more})
        until("the output of a running Job", lambda: "the log of is-cancelled" in swarm("task", "logs", prefix + "is-cancelled"))
        swarm("task", "cancel", prefix + "is-cancelled")

        statuses = {case: until(case, lambda case=case: (found := get("swarmtask", prefix + case).get("status", {})).get("finishedAt") and found)
                    for case in cases}
        # A pod that has ended by itself, as with a native sidecar, keeps its log until its task is deleted.
        until("the end of all pods", lambda: all(pod["status"]["phase"] in ("Succeeded", "Failed")
                                                 for name, pod in pods("job").items() if name.startswith(prefix)), 90)
        for case, (_, _, expected) in cases.items():
            with self.subTest(prefix + case):
                self.assertEqual(expected, {field: statuses[case].get(field) for field in expected}, statuses[case])
                log = swarm("task", "logs", prefix + case)
                self.assertIn(f"the log of {case}", log)
                self.assertNotIn("sidecar", log)
        self.assertEqual("42", statuses["completes"]["result"].strip())
        self.assertIn("result", statuses["prints"]["result"].splitlines())
        self.assertNotIn("sidecar", statuses["prints"]["result"])
        self.assertRegex(statuses["times-out"]["message"], "(?i)timeout|timed out|deadline|longer than")
        kubectl("delete", "swarmtask", *(prefix + case for case in cases))
        until("no pod of a Job", lambda: not pods("job"))

    def test_jobs_in_another_image(self):
        for sidecar in SIDECARS:
            self.jobs_end(sidecar, "foreign", {"executorImage": BUSYBOX})

    def test_jobs_in_our_image(self):
        for sidecar in "late", "last", "native":
            self.jobs_end(sidecar, "own", {})
