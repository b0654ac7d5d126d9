# The steps of helm.sh without Helm's releases: each change goes through "helm template" and "kubectl apply". The pods have only IPv6.
IPV6=1
source $here/helm.sh

# Takes the place of "helm -n shop VERB RELEASE ...". The file RELEASE.options has the values so far.
helm() {
  local verb=$3 release=$4 options="$4.options" argument previous=
  case $verb in
    install) : > "$options" ;;
    rollback) set -- --set replicas=3 ;;
    test)
      rendered "$release" --show-only templates/test.yaml | kubectl replace --force -f -
      k wait "pod/$release-test" --for 'jsonpath={.status.phase}=Succeeded' --timeout 5m && echo "Phase: Succeeded"
      return
      ;;
    uninstall)
      # Unlike Helm, kubectl would delete the claim of the backups.
      rendered "$release" | kubectl create --dry-run=client -f - -o name | grep -v ^persistentvolumeclaim | xargs kubectl -n shop delete
      return
      ;;
  esac
  cp "$options" next.options
  for argument; do
    [[ $previous != @(--set*|-f) ]] || printf '%s %q ' "$previous" "$argument" >> next.options
    [[ $argument != *,remove=* ]] || tool remove "${argument#*remove=}" || return
    previous=$argument
  done
  eval "$(adapted 'template db' | sed "s/\bdb\b/$release/; s/^helm/command helm/; s/-f values.yaml/$(sed 's/[\/&]/\\&/g' next.options)/")" || return
  mv next.options "$options"
  [[ $* != *--wait* ]] || rolled_out "statefulset/$release"
  [[ $* != *--wait-for-jobs* ]] || k wait jobs -l "app.kubernetes.io/instance=$release" --for condition=Complete --timeout 10m
}

rendered() { eval "command helm -n shop template $1 /lab/chart.tgz $(cat "$1.options") ${*:2}"; }
