#!/usr/bin/env bash
# Installs the Swarm Operator into the cluster that kubectl is configured for, or takes it out again. It builds the images for kind, minikube,
# k3d, Docker Desktop, OrbStack, Colima and Rancher Desktop if their nodes lack them. Any other cluster needs --registry,
# and the first time --push.
#
#   deploy/deploy-hivemind-operator.sh [OPTION...]
#
#   --namespace NAME   serve this namespace alone, with rights in it alone; by default the operator serves all, from swarm-system
#   --ha               three operators, of which one works and another takes over within seconds, with the requests of production
#   --with-monitoring  also a small Prometheus and Grafana in the namespace monitoring, with the alerts and dashboards of all swarms
#   --no-aggregate-roles
#                      do not add the rights to the four kinds to Kubernetes' roles view, edit and admin
#   --registry PREFIX  take all images from there, as push-images.sh stores them; for example registry.example.com/ai
#   --push             build the images, and send them to that registry first
#   --platform NAME    build them for this platform, such as linux/arm64; that of the nodes by default
#   --rebuild          build and load them even if the nodes of a local cluster have them
#   --pull-secret NAME a Secret in the operator's namespace for its own image; swarms have theirs in spec.pods.imagePullSecrets
#   --image IMAGE      the operator's own image; the release's by default
#   --set NAME=VALUE   a variable of the operator, for example OPERATOR_REDIS_IMAGE=registry.example.com/redis:7.2; may be repeated
#   --dry-run          let the cluster check every object, and change nothing
#   --timeout TIME     how long to wait until it runs; 120s by default
#   --uninstall        remove the operator and its monitoring; definitions, SwarmClusters and what they run stay
#   --purge            with --uninstall: delete all SwarmClusters and their data first, then the operator, then the definitions
#   -h, --help         this text
set -eo pipefail # and no -u: the bash of macOS takes an empty array for none

# shellcheck source=deploy/images.sh
. "$(dirname "${BASH_SOURCE[0]}")/images.sh"
# shellcheck source=deploy/provide-images.sh
. "$root/deploy/provide-images.sh"

manifests=$root/k8s
namespace=swarm-system deployment=deployment/swarm-operator
dry=() variables=() components=() image='' registry='' pull_secret='' timeout=120s action=install purge='' alone='' monitoring=''
push='' platform='' rebuild=''

while [ $# -gt 0 ]; do
  case $1 in
    --namespace) value "$@"; namespace=$2 alone=yes; shift ;;
    --ha) components+=(high-availability) ;;
    --with-monitoring) monitoring=yes ;;
    --no-aggregate-roles) components+=(no-aggregate-roles) ;;
    --registry) value "$@"; registry=${2%/}; variables+=("OPERATOR_REGISTRY=$registry"); shift ;;
    --push) push=yes ;;
    --platform) value "$@"; platform=$2; shift ;;
    --rebuild) rebuild=yes ;;
    --pull-secret) value "$@"; pull_secret=$2; shift ;;
    --image) value "$@"; image=$2; shift ;;
    --set) value "$@"; [[ $2 == OPERATOR_*=* ]] || die "--set: '$2' has to be OPERATOR_<NAME>=VALUE"; variables+=("$2"); shift ;;
    --dry-run) dry=(--dry-run=server) ;;
    --timeout) value "$@"; timeout=$2; shift ;;
    --uninstall) action=uninstall ;;
    --purge) purge=yes ;;
    -h | --help) usage; exit ;;
    *) die "unknown option '$1'; see --help" ;;
  esac
  shift
done
[ -z "$purge" ] || [ $action = uninstall ] || die "--purge goes with --uninstall"
[ -z "$push" ] || [ -n "$registry" ] || die "--push needs --registry"
[ $action = install ] || components=(high-availability) # it has objects of its own

[ -z "$registry" ] || image=${image:-$registry/swarm-operator:$release}

command -v kubectl >/dev/null || die "kubectl is not on the PATH: install it, https://kubernetes.io/docs/tasks/tools/"
version=$(kubectl get --raw /version 2>&1) || die "no cluster answers: $version"
minor=$(sed -n 's/.*"minor": *"\([0-9]*\).*/\1/p' <<<"$version")
[ "${minor:-0}" -ge 26 ] || die "the cluster is Kubernetes 1.$minor; 1.26 or newer is needed"
if kubectl get --raw /apis/monitoring.coreos.com/v1 >/dev/null 2>&1; then components+=(pod-monitor); fi
[ -z "$alone" ] || components+=(one-namespace) # the last one: it changes what others make

quoted() {
  local mark="'"
  printf "'%s'" "${1//$mark/$mark$mark}"
}

# The operator's objects, with what the options say.
objects() {
  local folder root name variable kept=''
  # In the operator's namespace there may be swarms.
  [ $action = install ] || [ -n "$purge$alone" ] || kept='- {target: {kind: Namespace}, patch: "{$patch: delete, apiVersion: v1, kind: Namespace, metadata: {name: swarm-system}}"}'
  folder=$(cd "$(mktemp -d)" && pwd -P)
  # Kustomize takes relative paths alone.
  root=$(sed 's|/[^/]*|../|g' <<<"$folder")${manifests#/}/kustomize
  {
    printf 'resources: [%s]\nnamespace: %s\ncomponents:\n' "$(quoted "$root/base")" "$(quoted "$namespace")"
    for name in "${components[@]}"; do printf -- '- %s\n' "$(quoted "$root/components/$name")"; done
    cat <<END
patches:
$kept
- patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: swarm-operator, namespace: swarm-system}
    spec:
      template:
        spec:
          ${pull_secret:+imagePullSecrets: [name: $(quoted "$pull_secret")]}
          containers:
          - name: operator
END
    [ -z "$image" ] || printf '            image: %s\n' "$(quoted "$image")"
    [[ -z $image || $image == claudeflow/* ]] || echo '            imagePullPolicy: IfNotPresent'
    [ ${#variables[@]} -eq 0 ] || echo '            env:'
    for variable in "${variables[@]}"; do
      printf '            - {name: %s, value: %s}\n' "${variable%%=*}" "$(quoted "${variable#*=}")"
    done
  } >"$folder/kustomization.yaml"
  kubectl kustomize "$folder"
  rm -r "$folder"
}

there() { kubectl get namespace "${1:-$namespace}" >/dev/null 2>&1; }

monitoring_objects() { sed "s/\"swarm-system\"/\"$namespace\"/" "$manifests/monitoring/stack.yaml"; }

install_monitoring() {
  if ! there monitoring; then
    [ ${#dry[@]} -eq 0 ] || { echo "Prometheus and Grafana can be checked when there is a namespace monitoring."; return; }
    kubectl create namespace monitoring
  fi
  [ -z "$(kubectl -n monitoring get services --field-selector metadata.name=grafana -l 'app.kubernetes.io/part-of!=swarm-monitoring' -o name)" ] ||
    die "the namespace monitoring has another Grafana already: leave out --with-monitoring, and see docs/operating/observability.md"
  monitoring_objects | kubectl apply --server-side --force-conflicts "${dry[@]}" -f -
}

# Only if it serves this operator: another one may serve another namespace.
uninstall_monitoring() {
  [ "$(kubectl -n monitoring get rolebinding swarm-monitoring-files -o 'jsonpath={.subjects[0].namespace}' 2>/dev/null)" != "$namespace" ] ||
    monitoring_objects | kubectl delete --ignore-not-found "${dry[@]}" -f -
}

install() {
  # Server-side: the definitions are longer than what kubectl notes of an object that it applies itself.
  local apply=(kubectl apply --server-side --force-conflicts "${dry[@]}")
  [ ${#dry[@]} -gt 0 ] || provide_images
  [ -z "$monitoring" ] || install_monitoring
  "${apply[@]}" -f "$manifests/crds"
  if [ ${#dry[@]} -gt 0 ]; then
    if there; then objects | "${apply[@]}" -f -; else echo "The operator's objects can be checked when there is a namespace $namespace."; fi
    return
  fi
  if [ -n "$alone" ] && ! there; then
    kubectl create namespace "$namespace"
    kubectl label namespace "$namespace" pod-security.kubernetes.io/enforce=restricted pod-security.kubernetes.io/warn=restricted
  fi
  objects | "${apply[@]}" -f -
  if [ -n "$rebuild" ]; then
    kubectl -n "$namespace" rollout restart $deployment
    echo "The pods of running swarms get the new images when they are replaced."
  fi
  kubectl wait --for=condition=Established --timeout="$timeout" -f "$manifests/crds" >/dev/null
  if ! kubectl -n "$namespace" rollout status $deployment --timeout="$timeout"; then
    kubectl -n "$namespace" get pods -l app.kubernetes.io/name=swarm-operator >&2
    die "the operator does not run yet; see: kubectl -n $namespace describe pods"
  fi
  local where=${alone:+ -n $namespace}
  cat <<END

The operator runs. Next:
  kubectl apply$where -f examples/hivemind-cluster.yaml
  kubectl get$where swarmclusters,swarmagents
END
  [ -z "$monitoring" ] || echo "  kubectl port-forward -n monitoring svc/grafana 3000:3000"
}

# KIND SCOPE...: with one request for each namespace; `kubectl delete --all` deletes five objects a second.
delete_all() {
  local home
  for home in $(kubectl get "$@" --no-headers -o custom-columns=:metadata.namespace 2>/dev/null | sort -u); do
    if kubectl delete --request-timeout="$timeout" --raw "/apis/swarm.claudeflow.io/v1alpha1/namespaces/$home/$1${dry:+?dryRun=All}" >/dev/null; then
      echo "$1 of namespace $home deleted${dry:+ (dry run)}"
    fi
  done
}

uninstall() {
  if [ -n "$purge" ]; then
    local clusters kind scope=(-A)
    [ -z "$alone" ] || scope=(-n "$namespace")
    clusters=$(kubectl get swarmclusters "${scope[@]}" --no-headers -o custom-columns=:metadata.namespace,:metadata.name 2>/dev/null || true)
    [ -z "$clusters" ] || kubectl -n "$namespace" get $deployment >/dev/null 2>&1 ||
      die "SwarmClusters end with the help of an operator: install it again first"
    [ -z "$clusters" ] || printf 'These SwarmClusters go, with all their tasks and entries:\n%s\n' "$clusters"
    while read -r in name; do
      [ -z "$name" ] || kubectl delete swarmcluster -n "$in" "$name" --timeout="$timeout" "${dry[@]}"
    done <<<"$clusters"
    for kind in swarmtasks swarmagents swarmmemories; do delete_all $kind "${scope[@]}"; done
    # What belongs to them goes only as long as Kubernetes knows their kinds.
    [ ${#dry[@]} -gt 0 ] || kubectl wait --for=delete pods,jobs,deployments,statefulsets "${scope[@]}" \
      -l swarm.claudeflow.io/cluster --timeout="$timeout" >/dev/null || true
  fi
  uninstall_monitoring
  objects | kubectl delete --ignore-not-found "${dry[@]}" -f -
  if [ -n "$purge" ] && [ -z "$alone" ]; then
    kubectl delete --ignore-not-found "${dry[@]}" -f "$manifests/crds"
  elif [ -n "$purge" ]; then
    echo "Definitions stay: other namespaces may use them."
  else
    echo "Definitions and SwarmClusters stay. Deleting a SwarmCluster now waits until there is an operator again."
  fi
}

$action
