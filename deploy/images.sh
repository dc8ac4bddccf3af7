# shellcheck shell=bash disable=SC2034
# What the scripts of this folder know about the images. It works with the bash 3.2 of macOS.
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
release=$(sed -n 's/^appVersion: //p' "$root/k8s/helm/swarm-operator/Chart.yaml")
services=(operator hivemind agent memory-gateway memory-member neural autoscaler)
public_images=('redis=docker.io/library/redis:7.2' 'etcd=quay.io/coreos/etcd:v3.6.17' 'llm=ghcr.io/ggml-org/llama.cpp:server-b9191')

die() {
  printf '%s: %s\n' "${0##*/}" "$*" >&2
  exit 2
}

value() { [ $# -ge 2 ] || die "$1 needs a value; see --help"; }

usage() { sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "$0"; }

# The full name, because Podman would put localhost before a short one.
image_name() { echo "docker.io/claudeflow/swarm-$1:$release"; }

# Docker as a snap has a /tmp of its own, and reads only those folders in the home folder that are not hidden.
folder_for_engine() {
  if [[ $engine == docker && $(command -v docker) == */snap/bin/* ]]; then mktemp -d "$HOME/swarm-images.XXXXXX"; else mktemp -d; fi
}

find_engine() { # sets engine
  for engine in ${CONTAINER_ENGINE:-docker podman buildah}; do
    # The command docker may be Podman under another name.
    [[ $engine != docker || $(docker info 2>&1) != *buildahVersion* ]] || engine=podman
    ! "$engine" info >/dev/null 2>&1 || return 0
  done
  die "the images need Docker, Podman or Buildah, and none of them answers; install one, or start it"
}
