#!/usr/bin/env bash
# Copies all images of this release to your registry: those that Maven has built, and Redis, etcd and llama.cpp from their makers.
# It needs skopeo, and uses the credentials of `skopeo login` or `docker login`.
#
#   deploy/push-images.sh REGISTRY[/PATH] [SKOPEO OPTION...]
#
# For example: deploy/push-images.sh registry.example.com/ai --dest-cert-dir certs
set -eo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd -P)
public=(docker.io/library/redis:7.2 quay.io/coreos/etcd:v3.6.8 ghcr.io/ggml-org/llama.cpp:server-b9222)

die() {
  printf 'push-images: %s\n' "$*" >&2
  exit 2
}
case ${1-} in
  -h | --help) sed -n '2,/^set /{/^set /d;s/^# \{0,1\}//;p;}' "${BASH_SOURCE[0]}"; exit ;;
  '' | -* | *://*) die "the first argument has to be a registry such as registry.example.com/ai; see --help" ;;
esac
registry=${1%/} options=("${@:2}") failed=()
command -v skopeo >/dev/null || die "skopeo is not on the PATH: install it, https://github.com/containers/skopeo/blob/main/install.md"
[ -f "$root/operator-verticle/target/jib-image.tar" ] ||
  die "the images are not built; run: mvn package -DskipTests -Dimages.base=eclipse-temurin:25-jre"

push() { # SOURCE NAME [SKOPEO OPTION...]
  local target=$registry/${2##*/}
  echo "$target"
  skopeo copy --quiet --retry-times 2 "${@:3}" "${options[@]}" "$1" "docker://$target" || failed+=("$2")
}

for archive in "$root"/*/target/jib-image*.tar "$root"/k8s/images/*/target/*.tar; do
  [ ! -f "$archive" ] || push "docker-archive:$archive" "$(tar -xOf "$archive" manifest.json | grep -o 'claudeflow/[^"]*')"
done
for image in "${public[@]}"; do
  push "docker://$image" "$image" --all
done

if [ ${#failed[@]} -gt 0 ]; then
  echo "push-images: these images were not copied: ${failed[*]}" >&2
  exit 1
fi
printf '\nNext:\n  ./deploy/deploy-hivemind-operator.sh --registry %s\n' "$registry"
