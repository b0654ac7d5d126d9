# The Kustomize folders, one after the other, on three machines in three zones.
source $here/kubernetes.sh
steps=(
  "with "{application,servers,silo}" "{install_on_two,update,lose_volume,nightly_job,restore,uninstall}
  "with servers-zones "{install_in_zones,restart_zones,keep_voters}
)

# with FOLDER STEP
with() {
  folder=$1 namespace=$([ "$1" = silo ] && echo actors || echo shop)
  "${@:2}"
}
# Changes the manual's commands as the manual says for this folder.
adapted() { sed "s/\bapplication\b/$folder/; s/\bshop\b/$namespace/g; s/ --id actors//"; }
# follow TEXT [SED_SCRIPT]
follow() { eval "$(manual "$1" | adapted | sed "${2:-}")" >> manual.log; }
start_writes() {
  local address
  address=$(address_of http):8080
  if [ "$folder" = silo ]; then write_to "https://$address/registers"; else write_to "http://$address/notes"; fi
  serves
}
healthy() {
  await "three nodes are ready" are_ready 3 node
  [ "$folder" = silo ] || await "two guests are ready" are_ready 2 guest
}
# set_flag NAME VALUE: restarts the nodes in turn.
set_flag() {
  sed -i -E "/$1/s/true|false/$2/" "$folder/kustomization.yaml"
  kubectl apply -k "$folder" >> manual.log
  rolled_out statefulset/node
  healthy
}

boot() {
  kubernetes 3
  cp -rn /repository/deploy/kubernetes/* .
}

install_on_two() {
  kubectl cordon m3
  follow 'node-0 node-1 node-2 guest'
  start_writes
  check "one node waits for a machine" prints Pending k get pods -l role=node
  kubectl uncordon m3
  healthy
}

update() {
  set_flag Join true
  no_write_failed
}

lose_volume() {
  replace() (
    daemon forward exec $(row 'see the cluster' | adapted)
    trap "kill $!" EXIT
    actors replace node-1 --node 127.0.0.1:7102 --connect-timeout 15 \
      --tls-ca certificates/ca.pem --tls-cert certificates/backup.pem --tls-key certificates/backup.key
  )
  eval "$(row 'replace a lost volume' | adapted)"
  await "node-1 has started" prints true get pod/node-1 ..started
  await "node-1 is replaced" replace
  healthy
  no_write_failed
  nothing_lost
}

# Ends with the loss of all nodes.
nightly_job() {
  local backups first
  backups=volumes/$(get pvc/backups .spec.volumeName)
  job() { k create job "$1" --from cronjob/backup; await "the $1 job has ${2,}" prints "$2" get pods ..status.phase -l "job-name=$1"; }
  job first Succeeded
  first=$(ls -d "$backups"/* | head -1)
  for n in $(seq 8); do cp -p "$first" "$backups/backup-2900000$n"; done
  echo "$EPOCHSECONDS" > backed-up
  job second Succeeded
  check "seven backups stay" test "$(ls "$backups" | wc -l)" = 7

  write_to ""
  k delete statefulset/node deployment/guest --ignore-not-found --cascade=foreground
  cp -p "$(ls -d "$backups"/* | head -1)" "$backups/backup-29000009"
  job third Failed
  k delete job third
  check "a failed job deletes no backup" test "$(ls "$backups" | wc -l)" = 8
}

restore() {
  follow 'new=shop2'
  follow 'create job restore' 's/^file=.*/file=/; / wait /d'
  await "a job without a file lists the backups" prints backup-29000009 k logs -l job-name=restore --tail -1
  namespace=shop2 await "the new nodes run" prints 'Running Running Running' get pods ..status.phase -l role=node
  follow 'create job restore' "s/^file=.*/file=$(k logs job/second | sed -n 's/^Kept: \([^,]*\),.*/\1/p')/; s/6h/5m/"
  check "the old nightly job is suspended" prints true get cronjob/backup .spec.suspend
  namespace=shop2
  healthy
  start_writes
  set_flag Restore false
  nothing_lost "$(< backed-up)"
}

uninstall() {
  write_to ""
  kubectl delete namespace "$namespace" shop2 --timeout 10m
  rm -r certificates
  : > writes
}

install_in_zones() {
  sed -i 's/zone-a/zone-0/; s/zone-b/zone-1/; s/zone-c/zone-2/' zones/?/kustomization.yaml
  follow 'node-0 node-1 node-2 guest' 's/node-0 node-1 node-2/node-a-0 node-b-0 node-c-0/'
  follow keep-voters
  healthy
  start_writes
}

restart_zones() {
  local before
  before=$(get pods ..metadata.uid -l role=node)
  k rollout restart statefulset
  await "the controller has seen the restart" prints '2 2 2' get statefulsets ..observedGeneration
  check "no node has restarted" test "$(get pods '..metadata.uid}{..deletionTimestamp' -l role=node)" = "$before"
  for zone in a b c; do follow 'delete pod node-a-0' "s/node-a/node-$zone/"; done
  await "all nodes are updated" prints '1 1 1' get statefulsets ..updatedReplicas
  no_write_failed
  nothing_lost
}

# The further pods find no machine, so only Kubernetes takes part.
keep_voters() {
  count() { sed -i "s/count: ./count: $1/" "$folder/kustomization.yaml"; kubectl apply -k "$folder" >> manual.log; }
  check "kubectl scale refuses to stop a zone" refuses "take a voter.*remove node-a-0" k scale statefulset node-a --replicas 0
  count 3
  check "kubectl apply refuses a lower count" refuses "take a voter" count 2
  for set in node-{a,b,c}; do k annotate statefulset "$set" "actors/removed=$set-2"; done
  check "the annotation admits no second node" refuses "take a voter" count 1
  check "the annotation admits its node" count 2
}
