# shellcheck shell=bash disable=SC2154
# A container registry on loopback, with its files in $work. Needs the Debian packages docker-registry, skopeo, mmdebstrap and jq.
source deploy/image/oci.sh

start_registry() {
  echo "{ version: 0.1, storage: { filesystem: { rootdirectory: $work/registry } }, http: { addr: '127.0.0.1:$1' } }" > "$work/registry.yaml"
  docker-registry serve "$work/registry.yaml" &> "$work/registry.out" &
  until grep -q 'listening on' "$work/registry.out"; do
    kill -0 $! 2> /dev/null || fail "The registry does not start: $(cat "$work/registry.out")"
    sleep 0.2
  done
}

# Pushes a stand-in for Microsoft's image runtime-deps, with its format and variables, and Debian's libraries: push_base NAME:TAG
push_base() {
  local archive=artifacts/base-image.tar layout=$work/base architecture root
  if [ ! -e $archive ]; then
    for architecture in amd64 arm64; do
      root=$work/base-$architecture
      unshare --mount mmdebstrap --quiet --variant=extract --architectures=$architecture --include=libstdc++6,libssl3,zlib1g,tzdata bookworm "$root"
      echo "app:x:1654:1654::/home/app:/bin/sh" > "$root/etc/passwd"
      install -d -m 1777 "$root/tmp"
      tar -C "$root" --exclude ./dev --exclude ./var --exclude ./usr/share/doc -cf "$root.tar" .
      jq -n --arg architecture $architecture --arg layer "sha256:$(sha256sum < "$root.tar" | cut -d' ' -f1)" '{ os: "linux", $architecture,
        config: { Env: ["APP_UID=1654", "ASPNETCORE_HTTP_PORTS=8080", "DOTNET_RUNNING_IN_CONTAINER=true"] },
        rootfs: { type: "layers", diff_ids: [$layer] } }' | oci_blob "$layout" config.v1+json \
        | jq --argjson layer "$(gzip < "$root.tar" | oci_blob "$layout" layer.v1.tar+gzip)" \
          '{ schemaVersion: 2, mediaType: "application/vnd.oci.image.manifest.v1+json", config: ., layers: [$layer] }' \
        | oci_blob "$layout" manifest.v1+json | oci_platform $architecture >> "$work/base.json"
    done
    oci_archive "$layout" base:1 "$work/base.tar" < "$work/base.json"
    install -D -m 644 "$work/base.tar" $archive
  fi
  skopeo copy --quiet --all --format v2s2 --dest-tls-verify=false oci-archive:$archive "docker://$1"
}
