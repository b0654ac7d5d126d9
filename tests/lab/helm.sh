# The chart on five machines in three zones, with the application as guests.
source $here/kubernetes.sh
steps=(install_released upgrade roll_guests drain silence lose_volume grow shrink stop_and_start restore second_release)
namespace=shop

tool() { k exec deploy/db-follower -- /app/Actors.Tool "$@" --connect-timeout 15; }
change() { helm -n shop upgrade db /lab/chart.tgz --reuse-values "$@" > /dev/null; }
voters() { tool status --json | jq -e "[.nodes[] | select(.state == \"Voting\")] | length == $1"; }
healthy() { await "$1 nodes are ready" are_ready "$1" db-node; await "$1 nodes vote" voters "$1"; serves; }
# adapted TEXT: a block of the manual, with the packaged chart and its own images.
adapted() { manual "$1" | sed 's#\./deploy#/lab/chart.tgz#; /^images:/d'; }
# follow TEXT [VALUES]: runs that block, with further values for an install.
follow() { eval "$(adapted "$1" | sed "/^helm.* install/s#\$# --set zones=true,backups.every=10s${2:+,$2}#")" >> manual.log; }
job() { k get jobs -l "app.kubernetes.io/component=$1" -o name; }

boot() {
  kubernetes 5
  object_store
}

# guests TAG: the example's guests, with the settings that the chart's notes name.
guests() {
  k label namespace shop pod-security.kubernetes.io/enforce=restricted
  sed "s/name: cluster/name: db-application/; s/image: silo/image: shop:$1/" /repository/deploy/kubernetes/application/pods/guests.yaml |
    k apply -f -
  k expose deployment guest --port 8080
  await "two guests are ready" are_ready 2 guest
  write_to "http://$(address_of guest):8080/notes"
}

install_released() {
  follow 'db-0 db-1'
  follow 'cat > values.yaml' images.node=actors-node:released
  guests released
  healthy 3
  await "the cluster survives the loss of a zone" prints 'tolerance: 1 zone' tool status
}

upgrade() {
  change --set images.node=
  rolled_out statefulset/db
  healthy 3
  check "helm test passes" prints 'Phase: +Succeeded' helm -n shop test db
  no_write_failed
}

roll_guests() {
  k set image deployment/guest silo=shop:1
  rolled_out deployment/guest
  await "the old guests have ended" are_ready 2 guest
  check "a rollback stays possible" prints '"canGoBack": *true' tool status --json
  await "the status names the guests' pods" prints ' on guest-.* on guest-' tool status
  no_write_failed
}

# Two machines with a node each, at the same time.
drain() {
  local drains=() machine
  for machine in $(get pods '..nodeName' db-0 db-1); do
    (kubectl drain "$machine" --delete-emptydir-data --timeout 5m && kubectl uncordon "$machine") &>> drain.log &
    drains+=($!)
  done
  for each in "${drains[@]}"; do wait "$each"; done
  check "the second node has waited for the first" grep -q '"db-[01]".*disruption budget' drain.log
  healthy 3
  no_write_failed
}

# A restart begins while a machine is cut off. Kubernetes deletes db-2 at once, and only its preStop keeps the quorum.
silence() {
  local machine pod
  machine=$(get pod/db-0 .spec.nodeName) pod=$(get pod/db-2 .metadata.uid)
  ip link set "$machine" nomaster
  k rollout restart statefulset db
  await "Kubernetes has noticed the silence" prints NotReady kubectl get node "$machine"
  serves
  check "db-2 still waits to stop" prints "$pod 20" get pod/db-2 '.metadata.uid} {.metadata.deletionTimestamp'
  ip link set "$machine" master switch
  rolled_out statefulset/db
  healthy 3
  await "two guests are ready" are_ready 2 guest
  writer tally "$began" || true
}

lose_volume() {
  eval "$(row 'replace a lost volume' | sed s/node-1/db-1/g)"
  await "db-1 is replaced" tool replace db-1
  healthy 3
  no_write_failed
}

grow() {
  local before
  before=$(get pods ..metadata.uid db-0 db-1 db-2)
  change --set replicas=5
  k delete "$(job add)" --cascade=foreground
  await "without the job, the status names a waiting node" prints 'node-(joining|not-added).*db-4' tool status
  change --set backups.keep=6d
  follow replicas=5
  healthy 5
  await "no node waits any more" not prints 'node-(joining|not-added)' tool status
  check "no node has restarted" test "$(get pods ..metadata.uid db-0 db-1 db-2)" = "$before"
  no_write_failed
}

shrink() {
  check "helm upgrade refuses fewer replicas" refuses "take a voter" change --set replicas=3
  check "kubectl scale refuses them" refuses "take a voter" k scale statefulset db --replicas 4
  check "the whole cluster may stop" k scale statefulset db --replicas 0 --dry-run=server
  check "going back to three replicas is refused" refuses "take a voter" helm -n shop rollback db 2
  follow remove=db-4
  healthy 3
  no_write_failed
}

# The values still name db-3 as removed.
stop_and_start() {
  k scale statefulset db --replicas 0
  await "all nodes have stopped" are_ready 0 db-node
  await "their names are gone" refuses "does not resolve" tool status
  change --force-conflicts
  healthy 3
  await "two guests are ready" are_ready 2 guest
  nothing_lost
}

restore() {
  local cut=$EPOCHSECONDS
  is_copied() {
    rclone --config rclone.conf copy offsite: fetched &&
      [ "$(date +%s -d "$(actors backup list fetched --json | jq -r '[.moments[].takenAt] | max')")" -gt $cut ]
  }
  await "the off-site copy has all writes before this step" is_copied
  kubectl delete namespace shop --timeout 10m
  write_to ""
  eval "$(manual 'db-0 db-1' | grep ^kubectl)"
  # An upgrade comes before the restore has ended.
  eval "$(adapted restore.enabled | sed 's/ --wait.*/ --set zones=true/')" >> manual.log
  change --wait --wait-for-jobs --timeout 10m
  guests 1
  healthy 3
  nothing_lost $cut

  k delete "$(job restore)"
  change --wait --wait-for-jobs --timeout 10m
  check "the job runs again, and fetches nothing" prints 'Nothing was fetched' k logs "$(job restore)" -c fetch
  check "it leaves the cluster as it is" prints 'skipped: ' k logs "$(job restore)"
}

# On one machine, as another user, and amid a renewal of the CA: other-0 has a certificate of the new CA, and ca.pem has only that CA.
second_release() {
  local values=clusterId=other,tls.secret=other,tls.trustBundle=trust,rollout.waitSeconds=20,userId=1000680000,shareMachines=true
  # The machine has other pods, and may have only two cores.
  values+=,resources.requests.cpu=50m
  for each in "init --id other" "operator backup" "node other-"{1,2}; do actors certificates $each --directory other > /dev/null; done
  for each in "init --id other" "node other-0"; do actors certificates $each --directory renewed > /dev/null; done
  k create configmap trust --from-literal "ca.pem=$(cat {other,renewed}/ca.pem)"
  cp renewed/* other
  k create secret generic other --from-file other
  # Beside IPv4, .NET finds no IPv6, as with a kernel that lacks it.
  helm -n shop install other /lab/chart.tgz --set "$values" --set 'nodeSelector.kubernetes\.io/hostname=m1' \
    --set-string "settings.DOTNET_SYSTEM_NET_DISABLEIPV6=$((!IPV6))" --wait > /dev/null
  for each in db other; do check "helm test passes for $each" prints 'Phase: +Succeeded' helm -n shop test $each; done

  k delete pvc data-other-0 --wait=false
  k delete pod other-0
  k delete pod other-1 --timeout 60s
  await "a node of a broken cluster restarts, and is ready after its limit" k wait pod/other-1 --for condition=Ready

  helm -n shop uninstall other --wait
  check "uninstalling keeps the volumes" test "$(k get pvc data-other-{0,1,2} other-chains | grep -c Bound)" = 4
}
