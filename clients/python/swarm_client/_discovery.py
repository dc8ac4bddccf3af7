"""Finds the swarm's addresses and a token."""

import os
import re
import ssl
import subprocess
import tempfile
import warnings
import weakref
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import IO, Any

import httpx

from . import _command
from ._errors import SwarmError, SwarmWarning

#: The exit code of the command when no swarm answers.
NOT_RUNNING = 3
SERVICES = ("hivemind", "memory")
ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")


@dataclass
class Access:
    urls: dict[str, str]
    new_token: Callable[[], str]
    authorities: str | None = None
    close: Callable[[], object] = lambda: None
    #: Whether the command `swarm` reaches the same swarm.
    by_command: bool = False


def discover(namespace: str | None, cluster: str | None, start: bool) -> Access:
    env = os.environ
    if not namespace and not cluster:
        if "SWARM_URL" in env:
            return at_proxy(env["SWARM_URL"], env.get("SWARM_TOKEN", ""))
        if "SWARM_HIVEMIND_URL" in env:
            return in_task()
    if "KUBERNETES_SERVICE_HOST" in env and "KUBECONFIG" not in env and (ACCOUNT / "token").exists():
        return in_pod(namespace or (ACCOUNT / "namespace").read_text(), cluster)
    return start_proxy(_command.options({"namespace": namespace or None, "cluster": cluster or None, "start": start or None}))


def at_proxy(url: str, token: str) -> Access:
    if not token:
        raise SwarmError("the address of swarm proxy needs its SWARM_TOKEN too")
    return Access({service: f"{url.rstrip('/')}/{service}" for service in SERVICES}, lambda: token)


def in_task() -> Access:
    """The agent's SSL_CERT_FILE has the swarm's authority."""
    if "SWARM_TOKEN_FILE" not in os.environ:
        raise SwarmError("a task in a sandbox has no token for the swarm; use swarm-agent, or turn the sandbox off")
    urls = {service: url for service in SERVICES if (url := os.environ.get(f"SWARM_{service.upper()}_URL"))}
    return Access(urls, lambda: Path(os.environ["SWARM_TOKEN_FILE"]).read_text().strip())


def kubernetes(path: str, body: object = None) -> Any:
    url = httpx.URL(scheme="https", host=os.environ["KUBERNETES_SERVICE_HOST"], port=int(os.environ["KUBERNETES_SERVICE_PORT"])).join(path)
    answer = httpx.request("POST" if body else "GET", url, json=body, verify=ssl.create_default_context(cafile=ACCOUNT / "ca.crt"),
                           headers={"Authorization": "Bearer " + (ACCOUNT / "token").read_text()}, trust_env=False, timeout=30)
    if answer.is_error:
        raise SwarmError(f"Kubernetes refuses: {answer.json().get('message')}; docs/guides/python.md lists the rights", answer.status_code)
    return answer.json()


def in_pod(namespace: str, name: str | None) -> Access:
    listed = kubernetes(f"/apis/swarm.claudeflow.io/v1alpha1/namespaces/{namespace}/swarmclusters")["items"]
    clusters = [one for one in listed if name in (None, one["metadata"]["name"])]
    if len(clusters) != 1:
        raise SwarmError(f"choose with Swarm(cluster=...); the namespace {namespace} has {[one['metadata']['name'] for one in listed]}")
    metadata, core = clusters[0]["metadata"], f"/api/v1/namespaces/{namespace}"
    try:
        authorities = kubernetes(f"{core}/configmaps/{metadata['name']}-authorities")["data"]["ca.crt"]
    except SwarmError as error:
        if error.status != httpx.codes.NOT_FOUND:
            raise
        authorities = None

    def new_token() -> str:
        request = {"spec": {"audiences": [metadata["uid"]]}}
        return str(kubernetes(f"{core}/serviceaccounts/{metadata['name']}-user/token", request)["status"]["token"])

    endpoints = clusters[0].get("status", {}).get("endpoints", {})
    return Access({service: url if "://" in url else f"http://{url}" for service, url in endpoints.items()}, new_token, authorities)


def start_proxy(options: list[str]) -> Access:
    """The proxy ends when its input does, so also if this program is killed. Its own session keeps Ctrl-C in a notebook from it."""
    with tempfile.TemporaryFile("w+") as errors:
        try:
            process = subprocess.Popen(["swarm", "proxy", "--until-eof", *options], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                       stderr=errors, text=True, start_new_session=True)
        except FileNotFoundError:
            raise SwarmError("the command swarm is not on the PATH; add its folder, or set what swarm proxy prints") from None
        for line in process.stdout or ():
            if printed := re.search(r"SWARM_URL=(\S+) SWARM_TOKEN=(\S+)", line):
                access = at_proxy(printed[1], printed[2])
                access.close = weakref.finalize(access, stop, process, open(os.dup(errors.fileno()), errors="replace"))  # noqa: SIM115
                access.by_command = True
                return access
        process.communicate()
        errors.seek(0)
        may_start = process.returncode == NOT_RUNNING and "--start" not in options and not os.environ.get("KUBECONFIG")
        raise SwarmError(errors.read().strip() + ("; or use Swarm(start=True)" if may_start else ""))


def stop(process: "subprocess.Popen[str]", errors: IO[str]) -> None:
    """In CI the swarm stops with the proxy, which then says if tasks are unfinished."""
    with errors:
        known = errors.seek(0, os.SEEK_END)
        process.terminate()
        process.communicate()
        errors.seek(known)
        if text := errors.read().strip():
            warnings.warn(text, SwarmWarning, stacklevel=1)
