"""A real control plane with kwok's fake nodes, and operators as processes beside it. The script `run` provides the programs."""

import contextlib
import http.client
import json
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

Object = dict[str, Any]
API = "swarm.claudeflow.io/v1alpha1"
PROGRAMS = Path(os.environ["KUBEBUILDER_ASSETS"])
JDK = Path(os.environ["JAVA_25"], "bin")
CONNECTIONS = 16
METADATA_ONLY = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1"


def wait_until(what: str, done: Callable[[], object], seconds: float = 900, pause: float = 0.5) -> None:
    deadline = time.monotonic() + seconds
    while not done():
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited {seconds} s until {what}")
        time.sleep(pause)


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


def path(api: str, kind: str, namespace: str = "") -> str:
    plural = re.sub("y$", "ie", kind.lower()) + "s"
    return f"/{'api' if api == 'v1' else 'apis'}/{api}{'/namespaces/' + namespace if namespace else ''}/{plural}"


def resource(api: str, kind: str, name: str, namespace: str = "", **fields: object) -> Object:
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name, "namespace": namespace}, **fields}


class FakeCluster:
    """Begins with an API server that has the definitions and the operator's permissions. No controller runs before add_nodes()."""

    def __init__(self, folder: Path, processes: contextlib.ExitStack) -> None:
        self.folder = folder
        self.processes = processes
        # The control plane takes three ports in a row. These are below the range that the system gives to clients.
        self.port = 20000 + os.getpid() % 3000 * 3
        self.connections = threading.local()
        self.start("control-plane", ["qa/kube/control-plane", str(folder), str(self.port)])
        wait_until("the API server runs", lambda: "ready:" in (folder / "control-plane.log").read_text(), 120)
        self.token = (folder / "token.csv").read_text().split(",")[0]
        self.kubectl("apply", "--server-side", "-f", "k8s/crds")
        self.kubectl("wait", "--for=condition=Established", "-f", "k8s/crds")
        self.kubectl("apply", "-f", "k8s/kustomize/base/00-namespace.yaml", "-f", "k8s/kustomize/base/10-access.yaml")

    def start(self, name: str, command: list[str], **variables: str) -> int:
        with open(self.folder / f"{name}.log", "w") as log:
            process = subprocess.Popen(command, env=os.environ | variables, stdout=log, stderr=log, start_new_session=True)
        self.processes.callback(process.wait)
        self.processes.callback(os.killpg, process.pid, signal.SIGKILL)
        return process.pid

    def kubectl(self, *words: str) -> str:
        command = [str(PROGRAMS / "kubectl"), "--kubeconfig", str(self.folder / "kubeconfig"), "--cache-dir", str(self.folder / "cache")]
        return subprocess.run([*command, *words], check=True, stdout=subprocess.PIPE, text=True).stdout

    def request(self, method: str, url: str, body: Object | None = None, accept: str = "application/json") -> bytes:
        connection = getattr(self.connections, "own", None)
        if connection is None:
            context = ssl.create_default_context(cafile=self.folder / "certs/apiserver.crt")
            connection = self.connections.own = http.client.HTTPSConnection("127.0.0.1", self.port, context=context)
        sent = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": sent, "Accept": accept}
        connection.request(method, url, None if body is None else json.dumps(body), headers)
        response = connection.getresponse()
        content = response.read()
        if response.status >= 300:
            raise RuntimeError(f"{method} {url}: {response.status} {content.decode()}")
        return content

    def create(self, objects: Iterable[Object]) -> None:
        def post(one: Object) -> bytes:
            return self.request("POST", path(one["apiVersion"], one["kind"], one["metadata"].get("namespace", "")), one)

        with ThreadPoolExecutor(CONNECTIONS) as pool:
            list(pool.map(post, objects))

    def items(self, api: str, kind: str, query: str = "") -> list[Object]:
        found = json.loads(self.request("GET", f"{path(api, kind)}?{query}"))["items"]
        return [{"apiVersion": api, "kind": kind, **item} for item in found]

    def count(self, api: str, kind: str) -> int:
        page = json.loads(self.request("GET", path(api, kind) + "?limit=1", accept=METADATA_ONLY))
        return len(page["items"] or []) + int(page["metadata"].get("remainingItemCount", 0))

    def running_pods(self) -> int:
        url = path("v1", "Pod") + "?resourceVersion=0&fieldSelector=status.phase=Running"
        return len(json.loads(self.request("GET", url, accept=METADATA_ONLY))["items"] or [])

    def add_nodes(self, zones: list[str]) -> None:
        """Adds a node for each entry, and starts the controllers, the scheduler and kwok."""
        nodes = [resource("v1", "Node", f"node-{number}") for number in range(len(zones))]
        for node, zone in zip(nodes, zones):
            node["metadata"]["labels"] = {"kubernetes.io/hostname": node["metadata"]["name"], "topology.kubernetes.io/zone": zone}
        self.create(nodes)
        common = ["--kubeconfig", str(self.folder / "kubeconfig")]
        fast = [*common, "--leader-elect=false", "--secure-port=0", "--kube-api-qps=500", "--kube-api-burst=500"]
        self.start("controllers", [str(PROGRAMS / "kube-controller-manager"), *fast, "--pvclaimbinder-sync-period=5s"])
        self.start("scheduler", [str(PROGRAMS / "kube-scheduler"), *fast])
        self.start("kwok", [str(PROGRAMS / "kwok"), *common, "--manage-all-nodes", "--node-lease-duration-seconds=120",
                            "--config", "qa/fake-nodes/stages.yaml"], HOME=str(self.folder))

    def add_volumes(self, claims: Iterable[tuple[str, str]]) -> None:
        """Adds a volume for each claim, given as namespace and name."""
        spec = {"capacity": {"storage": "100Gi"}, "accessModes": ["ReadWriteOnce"], "csi": {"driver": "fake", "volumeHandle": "none"}}
        self.create([resource("storage.k8s.io/v1", "CSIDriver", "fake", spec={"attachRequired": False})])
        self.create(resource("v1", "PersistentVolume", f"{namespace}-{name}", spec=spec | {"claimRef": {"namespace": namespace, "name": name}})
                    for namespace, name in claims)

    def start_operator(self, namespace: str, account: str, **variables: str) -> int:
        """Starts an operator with the token of that ServiceAccount and the collector and compiler of its image. Returns its process id."""
        secrets = self.folder / account / "var/run/secrets/kubernetes.io/serviceaccount"
        secrets.mkdir(parents=True)
        (secrets / "token").write_text(self.kubectl("create", "token", "-n", namespace, account))
        shutil.copy(self.folder / "certs/apiserver.crt", secrets / "ca.crt")
        command = [str(JDK / "java"), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xms24m", "-Xmx1g", "io.claudeflow.swarm.operator.Main"]
        process = self.start(account, command, SWARM_MOUNT_ROOT=str(self.folder / account), POD_NAME=account, POD_NAMESPACE=namespace,
                             POD_IP="127.0.0.1", SWARM_MONITORING_PORT=str(free_port()), KUBERNETES_SERVICE_HOST="127.0.0.1",
                             KUBERNETES_SERVICE_PORT=str(self.port), **variables)
        wait_until(f"{account} runs", lambda: "controller started" in (self.folder / f"{account}.log").read_text(), 120, 0.1)
        return process

    def start_cluster_operator(self, **variables: str) -> int:
        return self.start_operator("swarm-system", "swarm-operator", OPERATOR_ROLE="cluster",
                                   OPERATOR_MESH_LEASE_ROLE="swarm-mesh-operator-lease", **variables)


@contextlib.contextmanager
def fake_cluster() -> Iterator[FakeCluster]:
    """After a failure, the folder with the logs is kept."""
    folder = Path(tempfile.mkdtemp(prefix="fake-nodes-"))
    with contextlib.ExitStack() as processes:
        yield FakeCluster(folder, processes)
    shutil.rmtree(folder, ignore_errors=True)
