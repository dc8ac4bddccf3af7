#!/usr/bin/env bash
# Builds the images of this release with Docker, Podman or Buildah, from the package or from a checkout.
#
#   deploy/build-images.sh [--platform linux/ARCHITECTURE] [NAME...]
#
# The default names are operator, hivemind, agent, memory-gateway, memory-member, neural and autoscaler. There are also redis and etcd, and
# neural-gpu, which is built alone.
#
#   CONTAINER_ENGINE   docker, podman or buildah; the first of them that answers
#   SWARM_BASE_IMAGE   a Debian or Ubuntu to build on; debian:bookworm-slim
#   SWARM_JAVA_IMAGE   an image with Java 25 in /opt/java/openjdk; eclipse-temurin:25-jre
#   SWARM_CLASS_CACHE  on (the default) or off. Without class caches, the build takes about three minutes less, and pods start more slowly.
set -eo pipefail
# shellcheck source=deploy/images.sh
. "$(dirname "${BASH_SOURCE[0]}")/images.sh"

native=linux/$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/')
platform=$native names=() class_cache=${SWARM_CLASS_CACHE:-on}
[[ $class_cache == on || $class_cache == off ]] || die "SWARM_CLASS_CACHE has to be on or off"
while [ $# -gt 0 ]; do
  case $1 in
    --platform) value "$@"; platform=$2; shift ;;
    -h | --help) usage; exit ;;
    *) [[ " ${services[*]} redis etcd neural-gpu " == *" $1 "* ]] || die "there is no image '$1'; see --help"; names+=("$1") ;;
  esac
  shift
done
[ ${#names[@]} -gt 0 ] || names=("${services[@]}")
if [[ ${names[*]} == *gpu* ]]; then
  [ ${#names[@]} = 1 ] || die "neural-gpu has other jars and another base; build it alone"
  [ "$platform" = linux/amd64 ] || die "ONNX Runtime supports GPUs only on linux/amd64; add --platform linux/amd64"
  [ -n "$SWARM_BASE_IMAGE" ] || die "neural-gpu needs a base with CUDA 12 and cuDNN 9; name it in SWARM_BASE_IMAGE"
fi
find_engine
work=$(folder_for_engine)
trap 'rm -rf "$work"' EXIT
# BuildKit takes a file for unchanged if its size, its time and the name of its context are the same.
context=$work/${work##*/}
app=$context/app

maven() { # FOLDER ARGUMENT...: in a container if this machine has no Maven or no JDK 25
  local jdk user=(--user "$(id -u):$(id -g)")
  # shellcheck disable=SC2016 # expanded by the other shell
  if command -v mvn >/dev/null && jdk=$(bash -c '. "$1" && find_jdk && echo "$jdk"' - "$root/swarm"); then
    (cd "$1" && JAVA25_HOME=$jdk mvn -B -q "${@:2}")
  else
    [ "$engine" != buildah ] || die "with Buildah, this needs Maven and a JDK 25"
    [ "$engine" = docker ] || user+=(--userns keep-id)
    [[ $engine != docker || $(docker info) != *rootless* ]] || user=()
    mkdir -p "$HOME/.m2"
    "$engine" run --rm "${user[@]}" --security-opt label=disable -v "$1:/project" -v "$HOME/.m2:/var/maven/.m2" -e MAVEN_CONFIG=/var/maven/.m2 \
      -w /project docker.io/library/maven:3.10-eclipse-temurin-25 mvn -B -q -Duser.home=/var/maven "${@:2}"
  fi
}

prepare_context() {
  local lib=$root/lib list=$app/licenses/THIRD-PARTY.txt jar
  if [ ! -r "$lib/jvm.args" ]; then
    echo "Building the package, which takes a few minutes the first time"
    maven "$root" package -Dmaven.test.skip -pl swarm-cli -am
    tar -xzf "$root/target/swarm-$release.tar.gz" -C "$work"
    lib=$work/swarm-$release/lib
  fi
  mkdir -p "$app/libs" "$app/resources"
  cp "$lib"/*.jar "$app/libs"
  [ ! -r "$lib/bom.json" ] || cp "$lib/bom.json" "$app/resources"
  cp -R "$lib/../licenses" "$lib/../LICENSE" "$app"
  # The package may be read-only.
  chmod -R u+w "$app"
  rm -f "$app"/libs/embedded-redis-* "$app/licenses/notices/com.github.codemonstur.txt"
  sed /embedded-redis/d "$lib/../licenses/THIRD-PARTY.txt" >"$list"
  if [[ ${names[*]} == *gpu* ]]; then
    jar=$(basename "$app"/libs/onnxruntime-[0-9]*.jar .jar)
    rm -f "$app/libs/$jar.jar"
    maven "$app" dependency:copy "-Dartifact=com.microsoft.onnxruntime:onnxruntime_gpu:${jar#*-}" -DoutputDirectory=libs
    # Both jars are built from the same sources, and have the same notices.
    mv "$app/licenses/jars/$jar" "$app/licenses/jars/onnxruntime_gpu-${jar#*-}"
    sed 's/:onnxruntime:/:onnxruntime_gpu:/' "$list" >"$work/list"
    mv "$work/list" "$list"
  fi
  cp "$root"/k8s/images/{train,inject} "$app"
  cp "$root/k8s/images/Dockerfile" "$context"
  grep -e --add-opens "$lib/jvm.args" | cat - "$root/k8s/images/jvm.args" >"$app/jvm.args"
  (cd "$app" && printf '/app/%s\n' libs/* | LC_ALL=C sort | paste -s -d : -) >"$app/classpath"
  chmod -R u+w,a+rX "$app"
  # A class cache is valid only for jars with the times that it has seen, and layers keep whole seconds.
  TZ=UTC find "$app" -exec touch -t 200001010000 {} +
}

options=(--platform "$platform" -f "$context/Dockerfile")
[ "$engine" = docker ] || options+=(--layers)
[ -z "$SWARM_BASE_IMAGE" ] || options+=(--build-arg "BASE=$SWARM_BASE_IMAGE")
[ -z "$SWARM_JAVA_IMAGE" ] || options+=(--build-arg "JAVA=$SWARM_JAVA_IMAGE")
if [ "$platform" != "$native" ]; then
  echo "Images for $platform get no class cache on this machine, so their pods start more slowly."
  class_cache=off
fi
options+=(--build-arg "CLASS_CACHE=$class_cache")
prepare_context
echo "The first image takes a few minutes, unless it was built before."
for name in "${names[@]}"; do
  echo "Building $(image_name "$name") for $platform"
  if ! "$engine" build "${options[@]}" --target "$name" -t "$(image_name "$name")" "$context" >"$work/log" 2>&1; then
    tail -n 30 "$work/log" >&2
    die "$engine could not build the image $name"
  fi
  grep 'has no class cache' "$work/log" >&2 || true
done
