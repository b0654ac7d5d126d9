# shellcheck shell=bash
# Writes images for several architectures as OCI archives: https://github.com/opencontainers/image-spec/blob/main/image-layout.md

# Moves the input into a layout, and prints its descriptor: oci_blob LAYOUT TYPE
oci_blob() {
  local draft digest
  mkdir -p "$1/blobs/sha256"
  draft=$(mktemp -p "$1")
  cat > "$draft"
  digest=$(sha256sum < "$draft" | cut -d' ' -f1)
  jq -n --arg type "$2" --arg digest "$digest" --argjson size "$(stat -c %s "$draft")" \
    '{ mediaType: "application/vnd.oci.image.\($type)", digest: "sha256:\($digest)", $size }'
  mv "$draft" "$1/blobs/sha256/$digest"
}

# Joins the manifests of a layout, whose descriptors are the input, to one image: oci_archive LAYOUT NAME:TAG ARCHIVE
oci_archive() {
  jq -s '{ schemaVersion: 2, mediaType: "application/vnd.oci.image.index.v1+json", manifests: . }' | oci_blob "$1" index.v1+json \
    | jq --arg name "$2" --arg tag "${2##*:}" \
      '{ schemaVersion: 2, manifests: [.annotations = { "io.containerd.image.name": $name, "org.opencontainers.image.ref.name": $tag }] }' \
      > "$1/index.json"
  echo '{ "imageLayoutVersion": "1.0.0" }' > "$1/oci-layout"
  tar -C "$1" --owner 0 --group 0 --mode u=rwX,go=rX -cf "$3" oci-layout index.json blobs
}

# Adds the platform to the descriptor of a manifest: oci_platform amd64|arm64
oci_platform() { jq --arg architecture "$1" '{ mediaType, digest, size, platform: { os: "linux", $architecture } }'; }
