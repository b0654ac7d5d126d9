# The checks of the Helm chart, for check. CHART names another chart than this folder's.
chart=${CHART:-$PWD/..} released=$PWD/../../tests/Actors.Upgrade.Tests/Releases/0.9/chart.tgz
first=(--set "tls.secret=certificates,backups.offsiteSecret=rclone")

# release NAMESPACE [VALUES] [CHART]
release() {
  enter "$1"
  helm install db "${3:-$chart}" "${first[@]}" --set "${2:-zones=false}" > "$work/notes"
}
# Runs helm, and ends the pods of its hooks as $hook says.
hooked() {
  local running pod
  helm "$@" &> "$work/notes" &
  running=$!
  while kill -0 $running 2> /dev/null; do
    for pod in $(names pods --field-selector status.phase=Pending | grep ^db-remove); do
      kubectl patch pod "$pod" --subresource status -p '{ "status": { "phase": "'"${hook:-Succeeded}"'" } }' > /dev/null
    done
    sleep 0.5
  done
  wait $running || { cat "$work/notes"; return 1; }
}
upgrade() { hooked upgrade db "$chart" --reuse-values --set "$1" "${@:2}"; }
render() { helm template db "$chart" "${first[@]}" --set "$1" "${@:2}"; }
# refused TEXT COMMAND...
refused() {
  local output
  ! output=$("${@:2}" 2>&1) || fail "not refused: ${*:2}"
  grep -qF -- "$1" <<< "$output" || fail "${*:2} does not say '$1': $output"
}
# has TEXT COMMAND...
has() { grep -qF -- "$1" <<< "$("${@:2}")" || fail "${*:2} lacks '$1'"; }
# The commands of all jobs, each with its first argument.
tasks() { kubectl get jobs -o json | jq -r '.. | .args? // empty | .[:2] | join(" ")' | cut -d= -f1 | sort -u; }
count() { kubectl get statefulset db -o 'jsonpath={.spec.replicas}'; }
stop() { kubectl scale statefulset db --replicas 0 > /dev/null; }
serve() {
  ready db-0 db-1 db-2
  expect "the ready nodes" 3 kubectl get statefulset db -o 'jsonpath={.status.readyReplicas}'
}
uninstall() { helm uninstall db > /dev/null; kubectl delete pods --all --force &> /dev/null; }
claims() { expect "the claims" "$1" eval "names pvc | grep -c ^data-db"; }
# Since Helm 4, an upgrade takes a field back from kubectl only with this option.
force=$(helm upgrade --help | grep -om 1 -- --force-conflicts || true)

chart_growth() {
  release growth
  upgrade replicas=5
  upgrade backups.keep=3d
  expect "the job after another upgrade" "add db-3 add db-4" tasks
  upgrade images.tool=tool:2
  expect "the job with another image" tool:2 kubectl get jobs -o 'jsonpath={..containers[*].image}'
  diff -B <(helm get manifest db) <(render replicas=5,backups.keep=3d,images.tool=tool:2 --no-hooks) || fail "the manifests depend on history"
  echo "Each upgrade keeps a job that adds the nodes, and has the manifests of helm template."
}

chart_template() {
  local values
  enter template
  for values in replicas=4 replicas=4,images.tool=tool:2 replicas=5 replicas=4,remove=db-4 replicas=3,remove=db-3 \
    restore.enabled=true restore.enabled=true,images.tool=tool:2; do
    render $values | kubectl apply -f - > /dev/null || fail "kubectl apply of $values"
  done
  expect "the jobs" "add db-3 add db-4 remove db-3 remove db-4 restore /fetched/backups" tasks
  render replicas=5 | kubectl apply -f - > /dev/null
  refused "take a voter" eval "render replicas=3 | kubectl apply -f -"
  echo "kubectl applies the output of helm template after each change, except for a count that takes a voter away."
}

chart_restore() {
  local before
  release restore restore.enabled=true
  hooked upgrade --install db "$chart" "${first[@]}" --set restore.enabled=true
  expect "the job after upgrade --install" db-restore names jobs
  upgrade images.tool=tool:2
  before=$(kubectl get jobs -o 'jsonpath={..uid}')
  upgrade zones=false
  expect "the job with another image" tool:2 kubectl get jobs -o 'jsonpath={..containers[*].image}'
  [ "$(kubectl get jobs -o 'jsonpath={..uid}')" = "$before" ] || fail "an upgrade replaces the unchanged job"
  refused "Keep restore.enabled=true" helm upgrade --install db "$chart" "${first[@]}"
  refused "Restore into three nodes" upgrade replicas=4
  serve
  refused "needs new volumes" upgrade 'restore.options={--at=14:02}'
  upgrade replicas=4
  upgrade restore.enabled=false
  expect "the jobs afterwards" "add db-3" tasks
  uninstall
  refused "needs new volumes" helm install db "$chart" "${first[@]}" --set restore.enabled=true,replicas=4
  refused "Restore into three nodes" helm install big "$chart" "${first[@]}" --set restore.enabled=true,replicas=4
  echo "No upgrade deletes the job for which the nodes wait."
}

chart_shrink() {
  release shrink replicas=4
  claims 4
  refused "remove=db-3" upgrade replicas=3
  hook=Failed refused "pre-upgrade" upgrade replicas=3,remove=db-3
  [ "$(count)" = 4 ] || fail "a pod ends although the cluster keeps its node"
  stop
  refused "--set replicas=4" upgrade replicas=3,remove=db-3
  upgrade replicas=4,remove= $force
  upgrade replicas=3,remove=db-3
  stop
  upgrade backups.keep=3d $force
  [ "$(count)" = 3 ] || fail "the cluster stays stopped"
  has db-3.db.shrink.svc.cluster.local. helm get hooks db
  uninstall
  helm install db "$chart" "${first[@]}" > /dev/null || fail "the claim of a removed node stops an install"
  echo "A node's pod ends only after its removal, and the hook knows which host it must find gone."
}

chart_reinstall() {
  local from
  for from in "$chart" "$released"; do
    release "reinstall-$RANDOM" replicas=3 "$from"
    helm upgrade db "$from" --reuse-values --set replicas=5 > /dev/null
    claims 5
    refused "take a voter" helm rollback db 1
    uninstall
    refused "--set replicas=5" helm install db "$chart" "${first[@]}"
    helm install db "$chart" "${first[@]}" --set replicas=5 > /dev/null
  done
  echo "An install refuses fewer pods than the kept volumes have voters."
}

chart_released() {
  local before
  release released replicas=4 "$released"
  before=$(kubectl get statefulset/db deployment/db-follower -o 'jsonpath={..spec.template}')
  upgrade zones=false
  [ "$(kubectl get statefulset/db deployment/db-follower -o 'jsonpath={..spec.template}')" = "$before" ] || fail "the released values give other pods"
  upgrade tls.trustBundle=trust,userId=2000,shareMachines=true,replicas=3,remove=db-3
  helm get hooks db | grep -x "  name: db-remove" > /dev/null || fail "the hook has lost its name"
  echo "With --reuse-values, a release of the last chart keeps its pods, and takes the new values."
}

chart_storage() {
  local before
  kubectl apply -f - > /dev/null << END
{ apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: growing }, provisioner: none, allowVolumeExpansion: true }
END
  kubectl get pv -o json | jq '.items[:4][] | { apiVersion, kind, metadata: { name: "growing-\(.metadata.name)" },
    spec: (.spec | del(.claimRef) | .storageClassName = "growing") }' | kubectl create -f - > /dev/null
  release storage storage.class=growing,storage.size=10240Mi
  expect "the bound claims" "Bound Bound Bound" kubectl get pvc data-db-{0,1,2} -o 'jsonpath={..phase}'
  before=$(pods db-node '{{.metadata.uid}}')
  refused "--cascade=orphan" upgrade storage.size=20Gi
  block "Enlarge the volumes" 1 | sed -n 1p | bash -e > /dev/null
  upgrade zones=false
  has "a new or replaced volume would get 10240Mi" cat "$work/notes"
  block "Enlarge the volumes" 1 | sed "s#\./deploy#$chart#" | bash -e > /dev/null || fail "the page's commands for larger volumes"
  expect "the pods of the new StatefulSet" 3 kubectl get statefulset db -o 'jsonpath={.status.updatedReplicas}'
  [ "$(pods db-node '{{if not .metadata.deletionTimestamp}}{{.metadata.uid}}{{end}}')" = "$before" ] || fail "a node has restarted"
  kubectl delete pvc data-db-1 --wait=false > /dev/null
  kubectl delete pod db-1 --force &> /dev/null
  expect "the claim of a replaced disk" 20Gi kubectl get pvc data-db-1 -o 'jsonpath={.spec.resources.requests.storage}{.metadata.deletionTimestamp}'
  release fraction storage.size=10.1Gi
  upgrade zones=false
  echo "The commands of the page enlarge the volumes without a restart, and a replaced volume has the new size."
}

chart_one_machine() {
  placed() { pods db-node '{{.spec.nodeName}}'; }
  release one-machine 'shareMachines=true,nodeSelector.kubernetes\.io/hostname=m1'
  expect "the machines of the nodes" "m1 m1 m1" placed
  echo "With shareMachines, one machine takes all nodes."
}

chart_nulls() {
  local key off="" all=monitoring.enabled=true,restore.enabled=true
  # The keys of values.yaml, as in backups.storage.size.
  for key in $({ printf '%s\n' "apiVersion: v1" "kind: Values" values:; sed 's/^/  /' "$chart/values.yaml"; } | as_json |
    jq -r '.values | paths | select(all(type == "string")) | join(".")'); do
    render "$all,$key=null" > "$work/rendered" 2> "$work/error" || {
      grep -qE "missing propert|is required|Set either|needs" "$work/error" || fail "$key=null: $(cat "$work/error")"
      continue
    }
    ! grep -E 'null$|<nil>|<no value>|--[a-z]+=$|%!|(image|storage|replicas|value|name): *("")?$' "$work/rendered" || fail "$key=null renders an empty field"
    grep -A 1 '{ "Orleans"' "$work/rendered" | grep -vx -- -- | jq -e .Orleans > /dev/null || fail "$key=null renders settings that are no JSON"
    ! diff <(render "$all,$key=false" 2> /dev/null) "$work/rendered" > /dev/null || off+=" $key"
  done
  for key in admissionPolicy rollout.enabled networkPolicy.enabled; do [[ "$off " == *" $key "* ]] || fail "$key=null does not mean false"; done
  echo "A null value is refused, or leaves no field empty."
}

chart_platforms() {
  local all=restore.enabled=true,tls.secret=,tls.issuer=ca,tls.caKeepsKey=true
  enter platforms
  refused "tls.issuer needs tls.trustBundle" render tls.secret=,tls.issuer=ca
  expect "the certificates for 30 days" 4 eval "render $all | grep -c 'duration: 720h'"
  [ "$(render monitoring.enabled=true -s templates/monitoring.yaml | as_json |
    jq -r '.spec.groups[]?.rules[].labels.namespace' | sort -u)" = platforms ] || fail "an alert lacks the label namespace"
  ! render "$all,userId=auto" | grep -E 'runAsUser|runAsGroup|fsGroup:|fs-group' || fail "userId=auto leaves an id"
  ! render "$all,userId=1000680000" | grep -w 1654 || fail "userId leaves the default"
  # Four pods: the nodes, the follower, the job and the test.
  expect "the pods with a ClusterIssuer" 4 eval "render $all,tls.issuerKind=ClusterIssuer | grep -c 'issuer-kind: ClusterIssuer'"
  render "$all,tls.trustBundle=trust" | trusting 4
  has "image: example.com/team/actors-node:$(helm show chart "$chart" | sed -n 's/^appVersion: //p')" render images.registry=example.com/team
  release unnamed-images
  has "Set images.registry" cat "$work/notes"
  echo "Alerts have their namespace. The user, the kind of issuer, the trusted CAs and the registry can be chosen."
}

chart() {
  local each
  for each in growth template restore shrink reinstall released storage one_machine nulls platforms; do "chart_$each"; done
}
