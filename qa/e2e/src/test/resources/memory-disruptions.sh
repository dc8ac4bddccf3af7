# What administrators and faults do to a shared memory. Each function takes the name of a SwarmCluster, unless it says otherwise.

each() { # FUNCTION [ARGUMENT]: for all $swarms at once
  local swarm job jobs=()
  for swarm in $swarms; do
    "$1" "$swarm" "${@:2}" &
    jobs+=($!)
  done
  for job in "${jobs[@]}"; do wait "$job" || return; done
}
field() { kubectl get "$1" --ignore-not-found -o "jsonpath={$2}"; }

# POD: the process of its server, if it has one of its own on this machine. Redis overwrites its environment with its address.
server() {
  local pod
  read -r -a pod <<<"$(field "pod/$1" '.metadata.uid} {.spec.containers[0].ports[0].name} {.status.podIP')"
  [ ${#pod[@]} = 3 ] || return 0
  if [ "${pod[1]}" = redis ]; then
    grep -lsz "^[^ ]*redis-server[^ ]* ${pod[2]}:6379" /proc/[0-9]*/cmdline
  else
    grep -lsxz "POD_UID=${pod[0]}" /proc/[0-9]*/environ
  fi | cut -d / -f 3
}

restart() { kubectl rollout restart "statefulset/$1-memory"; }

resize() {
  local size
  size=$(field "swarmcluster/$1" .spec.memory.size)
  kubectl patch swarmcluster "$1" --type=merge -p "{\"spec\": {\"memory\": {\"size\": \"$((${size%Mi} + 1))Mi\"}}}"
}

delete_member() { kubectl delete pod --ignore-not-found --wait=false "$1-memory-$2"; }

kill_member() {
  local process
  process=$(server "$1-memory-$2")
  [ -z "$process" ] || { kill -KILL $process && echo "killed $1-memory-$2"; }
}

# A rollout whose first new server stands still for a minute.
slow_member() {
  local pod old new
  pod=$1-memory-$(($(field "statefulset/$1-memory" .spec.replicas) - 1))
  old=$(server "$pod")
  [ -n "$old" ] || return 0
  restart "$1"
  until new=$(server "$pod"); [ -n "$new" ] && [ "$new" != "$old" ]; do sleep 0.2; done
  kill -STOP $new && echo "froze $pod"
  sleep 60
  kill -CONT $new
}

names_missing_image() {
  local begun=$SECONDS
  until field "swarmcluster/$1" '.status.conditions[*].message' | grep -q claudeflow/missing:0; do
    [ $((SECONDS - begun)) -lt 90 ] || { echo "$1 does not name the image" >&2; return 1; }
    sleep 1
  done
  echo "$1 names the image after $((SECONDS - begun)) s"
}

# [COMMAND...]: gives the operator images that do not exist, runs the command, and corrects the images once all swarms say so.
wrong_images() {
  local variable value wrong=() right=() named=0 operator=(kubectl -n swarm-system set env deployment/swarm-operator)
  for variable in OPERATOR_REDIS_IMAGE OPERATOR_ETCD_IMAGE OPERATOR_MEMORY_MEMBER_IMAGE; do
    value=$("${operator[@]}" --list | grep "^$variable=") || value=$variable-
    wrong+=("$variable=claudeflow/missing:0") right+=("$value")
  done
  "${operator[@]}" "${wrong[@]}"
  until kubectl -n swarm-system rollout status deployment/swarm-operator >/dev/null; do sleep 1; done
  "$@" && each names_missing_image || named=$?
  "${operator[@]}" "${right[@]}"
  return $named
}

# Whether the operator has seen the spec, all pods are the desired ones and ready, and the swarm says so.
settled() {
  local wanted='{.metadata.generation} {.spec.replicas} {.spec.replicas} {.spec.replicas}'
  local found='{.status.observedGeneration} {.status.replicas} {.status.readyReplicas} {.status.updatedReplicas}'
  {
    field "swarmcluster/$1" '.metadata.generation} True True={.status.observedGeneration} {.status.conditions[?(@.type=="Ready")].status} {.status.conditions[?(@.type=="MemoryReady")].status}{"\n"'
    kubectl get statefulsets,deployments -l "swarm.claudeflow.io/cluster=$1" -o "jsonpath={range .items[*]}$wanted=$found={.metadata.name}{\"\\n\"}{end}"
    kubectl get pods -l "swarm.claudeflow.io/cluster=$1" -o 'jsonpath={range .items[*]}={.metadata.deletionTimestamp}={.metadata.name}{"\n"}{end}'
  } | awk -F = '$1 != $2 { print; unsettled = 1 } END { exit unsettled || !NR }'
}

# Waits until the swarm's own operator and its gateways are to have the version of the cluster's operator.
upgrading() {
  local image='.spec.template.spec.containers[0].image' operator
  operator=$(kubectl -n swarm-system get deployment/swarm-operator -o "jsonpath={$image}")
  while kubectl get deployments -l "swarm.claudeflow.io/cluster=$1" --no-headers -o "custom-columns=:$image" | grep -qv ":${operator##*:}$"; do sleep 2; done
}
