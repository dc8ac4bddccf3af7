# A task's script. Stores 10,000 entries and reports 50 % progress; writes and deletes more until the entry load/enough exists; reads all of them:
#   N kept, N deleted, lost: KEY..., back: KEY..., slowest: SECONDS, outages: FROM-TO...
# Lost: acknowledged, but missing or changed. Back: deleted, but present. The slowest answer counts from when the gateway was reached. An outage is a
# time in which an attempt ran without an acknowledged write, in seconds since 1970. The notes are on a volume, so that a second attempt checks the
# first one's entries too.
# It needs curl 7.84. Keys are ROUND/N, and their value is ROUND.
cd /notes
touch written doomed deleted times acknowledged
url=$SWARM_MEMORY_URL/v1/memory/load
round=$((SWARM_ATTEMPT * 1000000))
authorization() { echo "Authorization: Bearer $(<"$SWARM_TOKEN_FILE")"; }
ask() { curl -s --no-progress-meter --fail --fail-early --connect-timeout 5 --max-time 20 -H "$(authorization)" -o /dev/null "$@"; }
change() { # COUNT, and options of curl: prints the keys of this round whose change was acknowledged
  ask "${@:2}" -w '%{http_code} %{time_pretransfer} %{time_total} %{url}\n' "$url/$round/[1-$1]" \
    | awk '$2 > 0 { print $3 - $2 >> "times" } $1 ~ /^20/ { sub(".*/load/", ""); print }'
}
batches() { # FORMAT, items on standard input: sends 50 of them in each batch, over one connection, and prints the answers
  awk '{ printf "%s%s", NR == 1 ? "" : NR % 50 == 1 ? "\n" : ",", $0 }' \
    | awk -v format="$1" -v options="url = $url/batch\nheader = \"$(authorization)\"\nsilent\nfail\nretry = 5" \
      '{ printf "%s%s\ndata = " format "\n", NR == 1 ? "" : "next\n", options, $0 }' | curl --fail-early -K -
}
stored() { # FILE of keys: prints "KEY VALUE" of those that exist
  until sed 's/.*/"&"/' "$1" | batches '{"get":[%s]}' >answers; do sleep 1; done
  grep -oE '"[0-9]+/[0-9]+":\{[^}]*' answers | sed -E 's/^"([^"]*)".*"value":([0-9]*).*/\1 \2/'
}

while [ "$(wc -l <written)" -lt 10000 ]; do
  round=$((round + 1))
  if seq -f "\"$round/%g\":{\"value\":$round}" 2000 | batches '{"put":{%s}}' >/dev/null; then
    seq -f "$round/%g" 2000
  else # Hazelcast has no batches.
    change 2000 -X PUT -d $round --parallel --parallel-max 4
  fi >>written
done
swarm-agent progress 50

until [ $((++round % 3)) = 0 ] && ask "$url/enough"; do
  keys=$(change 30 -X PUT -d $round --rate 10/s)
  [ -n "$keys" ] || { sleep 1; continue; }
  date "+%s $SWARM_ATTEMPT" >>acknowledged
  seq -f "$round/%g" 5 >>doomed
  echo "$keys" >>written
  change 5 -X DELETE >>deleted
done

grep -vxFf doomed written >kept
stored kept | awk 'index($1, $2 "/") == 1 { print $1 }' >found
lost=$(grep -m 20 -vxFf found kept)
back=$(stored deleted | head -n 20)
outages=$(awk '$2 == attempt && $1 - last > 10 { print last "-" $1 } { last = $1; attempt = $2 }' acknowledged)
echo "$(wc -l <kept) kept, $(wc -l <deleted) deleted, lost: $(echo $lost), back: $(echo $back), slowest: $(sort -g times | tail -n 1), outages:" $outages
