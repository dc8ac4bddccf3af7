# A task's script. Stores 10,000 entries and reports 50 % progress; writes and deletes more until the entry load/enough exists; reads all of them:
#   N kept, N deleted, lost: KEY..., back: KEY..., slowest: SECONDS, outages: FROM-TO...
# Lost: acknowledged, but missing or changed. Back: deleted, but present. The slowest answer counts from when the gateway was reached. An outage is a
# time without an acknowledged write, in seconds since 1970. The notes are on a volume, so that a second attempt checks the first one's entries too.
cd /notes
touch written doomed deleted times acknowledged
url=$SWARM_MEMORY_URL/v1/memory/load
ask() { curl -s --no-progress-meter --parallel-max 32 --connect-timeout 2 --max-time 20 -H "Authorization: Bearer $(<"$SWARM_TOKEN_FILE")" "$@"; }
change() { # METHOD BATCH COUNT [CURL OPTION]: prints the keys whose change was acknowledged; the value of BATCH/N is BATCH
  local body=()
  [ "$1" = DELETE ] || body=(-d "$2")
  ask -X "$1" "${body[@]}" "${@:4}" --fail --fail-early -o /dev/null -w '%{http_code} %{time_pretransfer} %{time_total} %{url}\n' "$url/$2/[1-$3]" \
    | awk '$2 > 0 { print $3 - $2 >> "times"; fflush("times") } $1 ~ /^20/ { sub(".*/load/", ""); print }'
}
round() { # WRITER COUNT [CURL OPTION]: writes so many entries, and deletes the first two again
  local batch=w$1-$SWARM_ATTEMPT-$((++number)) keys
  keys=$(change PUT "$batch" "${@:2}")
  [ -n "$keys" ] || { sleep 0.3; return; }
  date +%s >>acknowledged
  printf '%s\n' "$batch"/{1,2} >>doomed
  echo "$keys" >>written
  change DELETE "$batch" 2 >>deleted
}
kept() { grep -vxFf doomed written; }
answers() { # keys on standard input: prints "KEY STATUS VALUE", over one connection, and asks again until each is found or missing
  local keys said
  keys=$(cat)
  while [ -n "$keys" ]; do
    said=$(sed "s|.*|url = $url/&|" <<<"$keys" | ask -K - --fail -w ' %{http_code} %{url}\n' | awk '{ sub(".*/load/", "", $NF); print $NF, $(NF - 1), $1 }')
    awk '$2 == 200 || $2 == 404' <<<"$said"
    keys=$(awk '$2 != 200 && $2 != 404 { print $1 }' <<<"$said")
    sleep 1
  done
}

while [ "$(kept | wc -l)" -lt 10000 ]; do round 0 1002 --parallel; done
swarm-agent progress 50
for writer in 1 2; do
  until [ -e enough ]; do round $writer 5; sleep 1; done &
done
until ask --fail -o /dev/null "$url/enough"; do sleep 2; done
touch enough
wait
date +%s >>acknowledged

lost=$(kept | answers | awk 'index($1, $3 "/") != 1 && n++ < 20 { print $1 }')
back=$(answers <deleted | awk '$2 != 404 && n++ < 20 { print $1 }')
outages=$(sort -n acknowledged | awk 'last && $1 - last > 5 { print last "-" $1 } { last = $1 }')
echo "$(kept | wc -l) kept, $(wc -l <deleted) deleted, lost: $(echo $lost), back: $(echo $back), slowest: $(sort -g times | tail -n 1), outages:" $outages
