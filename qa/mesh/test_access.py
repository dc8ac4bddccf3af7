"""What scripts reach on a cluster: a company's proxy and CA, the Kubernetes API, DNS, and shared entries."""
import functools
import select
import shutil
import socket
import ssl
import subprocess
import tempfile
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, SimpleHTTPRequestHandler
from pathlib import Path

from mesh import HOST, NAME, OnSwarm, apply, conditions, get, kubectl, patch, run, until
from swarm_client import TaskFailed

#: No DNS knows this name, so only the proxy reaches it.
SERVER = "files.company.test"
FILES = f"""
    openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out ca.crt -subj /CN=company -addext subjectAltName=DNS:{SERVER}
    mkdir -p simple/tool tool-1.dist-info
    printf 'Metadata-Version: 2.1\\nName: tool\\nVersion: 1\\n' >tool-1.dist-info/METADATA
    printf 'Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\nTag: py3-none-any\\n' >tool-1.dist-info/WHEEL
    python3 -m zipfile -c simple/tool/tool-1-py3-none-any.whl tool-1.dist-info
    git init -q -b main repository && cd repository && echo cloned >file && git add file
    git -c user.name=test -c user.email=test@example.com commit -qm first
"""


class Files(SimpleHTTPRequestHandler):
    """Serves a folder, and its repository by the smart protocol of git."""

    def do_GET(self):
        if "/info/refs" in self.path:
            self.upload_pack("advertisement", b"001e# service=git-upload-pack\n0000", "--advertise-refs")
        else:
            super().do_GET()

    def do_POST(self):
        self.upload_pack("result", b"")

    def upload_pack(self, kind, head, *options):
        answer = subprocess.run(["git", "upload-pack", "--stateless-rpc", *options, f"{self.directory}/repository"],
                                input=self.rfile.read(int(self.headers.get("Content-Length", 0))), capture_output=True).stdout
        self.send_response(200)
        self.send_header("Content-Type", f"application/x-git-upload-pack-{kind}")
        self.send_header("Content-Length", str(len(head + answer)))
        self.end_headers()
        self.wfile.write(head + answer)

    def log_message(self, *_):
        pass


class Proxy(BaseHTTPRequestHandler):
    """Every tunnel leads to the server of the files."""
    port = 0

    def do_CONNECT(self):
        with socket.create_connection((HOST, self.port)) as server, suppress(ConnectionError):
            self.send_response_only(200)
            self.end_headers()
            other = {server: self.connection, self.connection: server}
            while data := (source := select.select(list(other), [], [])[0][0]).recv(65536):
                other[source].sendall(data)


class Access(OnSwarm):
    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        run("bash", "-ec", f"cd {folder}\n{FILES}")
        (folder / "kubectl").symlink_to(shutil.which("kubectl"))
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(folder / "ca.crt", folder / "key")
        Proxy.port = int(cls.serve(functools.partial(Files, directory=folder), tls).rpartition(":")[2])
        kubectl("create", "configmap", "company-ca", f"--from-file={folder}/ca.crt")
        cls.addClassCleanup(kubectl, "delete", "configmap", "company-ca")
        cls.spec = {"sandbox": False, "hiveMind": {"replicas": 1}, "memory": {"type": "redis"}, "kubernetesAccess": {"agents": True, "jobs": True},
                    "network": {"proxy": {"url": cls.serve(Proxy)}, "trustedCa": {"configMap": "company-ca"}}, "agentTemplate": {}}
        super().setUpClass()

    def swarmtask(self, name, script, **fields):
        apply("SwarmTask", name, {"task": script, "retries": {"limit": 0}, **fields})
        until(name, lambda: get("swarmtask", name).get("status", {}).get("phase") in ("Completed", "Failed"))
        status = get("swarmtask", name)["status"]
        self.assertEqual("Completed", status["phase"], status)
        return status["result"]

    def test_curl_pip_and_git_use_the_proxy_and_the_ca(self):
        self.assertEqual(["cloned", "cloned", "tool-1-py3-none-any.whl"], self.swarm.run(f"""set -e
            curl -fsS https://{SERVER}/repository/file
            git clone -q https://{SERVER}/repository; cat repository/file
            pip download -q --disable-pip-version-check -i https://{SERVER}/simple tool; ls *.whl""").split())
        self.assertEqual("cloned", self.swarmtask("input", "cat file", inputs=[{"git": {"url": f"https://{SERVER}/repository"}}]))

    def test_kubectl_has_the_rights_of_the_bound_role(self):
        script = f"""curl -fsSO https://{SERVER}/kubectl; chmod +x kubectl
            ./kubectl create configmap made --dry-run=client -o yaml | ./kubectl apply -f - 2>&1 || true"""
        self.assertIn("Forbidden", self.swarm.run(script))
        kubectl("create", "role", "swarm-agent", "--verb=get,list,create,patch", "--resource=configmaps")
        accounts = [f"--serviceaccount=default:{NAME}-{pods}" for pods in ("agent", "job")]
        kubectl("create", "rolebinding", "swarm-agent", "--role=swarm-agent", *accounts)
        self.addCleanup(kubectl, "delete", "--ignore-not-found", "role/swarm-agent", "rolebinding/swarm-agent", "configmap/made")
        self.assertEqual("configmap/made created", self.swarm.run(script))
        self.assertRegex(self.swarmtask("job", script, execution="job"), "configmap/made (configured|unchanged)")
        self.assertIn("keys of providers", conditions()["KubernetesAccess"]["message"])

    def test_a_sandbox_never_has_the_token(self):
        script = "ls /var/run/secrets"
        self.assertEqual("swarm", self.swarmtask("sandbox", script, execution="job", sandbox=True))
        self.assertIn("ran without a sandbox", get("swarmtask", "sandbox")["status"]["warnings"][0])
        with self.assertRaisesRegex(TaskFailed, "spec.sandbox: false from the SwarmCluster"):
            self.swarm.run(script, sandbox=True, retries={"limit": 0})

    def test_all_agents_increment_an_entry_that_is_shared_with_a_star(self):
        counts = self.swarm.map(list("abcd"), script="""sleep 1; curl -fsS -X POST -H "Authorization: Bearer $(cat $SWARM_TOKEN_FILE)" \\
            -H 'Swarm-Shared-With: *' "$SWARM_MEMORY_URL/v1/memory/team/count?op=increment" """, retries={"limit": 0})
        self.assertEqual(["1", "2", "3", "4"], sorted(counts))

    def test_other_name_servers_can_be_closed(self):
        self.enterContext(socket.create_server((HOST, 53)))
        self.addCleanup(patch, {"network": {"egress": None, "dns": None}})
        script = f"timeout 2 bash -c '</dev/tcp/{HOST}/53' 2>/dev/null; echo $(($? == 124))"
        patch({"network": {"dns": "cluster"}})
        until("the warning", lambda: "DnsLimited" in conditions())
        patch({"network": {"egress": "closed"}})
        until("a closed port", lambda: self.swarm.run(script) == "1")
        patch({"network": {"dns": "any"}})
        until("an open port", lambda: self.swarm.run(script) == "0")
