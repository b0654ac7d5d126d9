# Builds and publishes the release of a tag: see docs/contributing/releasing.md. If publishing fails, re-run only the failed job.
name: release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

concurrency: ${{ github.workflow }}-${{ github.ref }}

env:
  REGISTRY: ${{ vars.REGISTRY }}
  NUGET_SOURCE: ${{ vars.NUGET_SOURCE }}

jobs:
  # All checks of the workflow "build", on the tagged commit.
  checks:
    uses: ./.github/workflows/build.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    outputs:
      missing: ${{ steps.targets.outputs.missing }}
    steps:
      - id: targets
        name: Check the targets
        env:
          NUGET_USER: ${{ vars.NUGET_USER }}
        run: |
          missing=$(for name in REGISTRY NUGET_SOURCE NUGET_USER; do [ -n "${!name}" ] || echo -n " $name"; done)
          echo "missing=$missing" >> "$GITHUB_OUTPUT"
          [ -z "$missing" ] || echo "::warning title=Nothing is published::Set the repository variables$missing, add a trusted" \
            "publishing policy for release.yml on nuget.org, and re-run all jobs. See docs/contributing/releasing.md."
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - run: TAG=$GITHUB_REF_NAME .ci/release artifacts/release
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: artifacts/release
          compression-level: 0
          overwrite: true

  publish:
    needs: [checks, build]
    if: needs.build.outputs.missing == ''
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
      packages: write
      id-token: write
    env:
      GH_REPO: ${{ github.repository }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - uses: actions/download-artifact@v5
        with:
          name: release
          path: artifacts/release
      - id: nuget
        uses: NuGet/login@v1
        with:
          user: ${{ vars.NUGET_USER }}
      - name: Log in to the registry
        run: |
          [[ $REGISTRY == ghcr.* ]] || { echo "::error::The repository's token is valid only at GHCR, and REGISTRY is $REGISTRY."; exit 1; }
          skopeo login "${REGISTRY%%/*}" --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          helm registry login "${REGISTRY%%/*}" --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
      - run: .ci/publish artifacts/release
        env:
          NUGET_API_KEY: ${{ steps.nuget.outputs.NUGET_API_KEY }}
