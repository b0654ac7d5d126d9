# Runs one command of the other workflows, on Debian, which has all programs that .ci/run installs. Keeps the logs of a failure.
name: check

on:
  workflow_call:
    inputs:
      name: { type: string, required: true }
      command: { type: string, required: true }
      sdk: { type: string, default: 10.0.x }

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: debian:12
      # Tests leave orphans to be reaped, mount small disks, make namespaces, and start Chromium.
      options: --init --privileged --shm-size 1g
      volumes:
        - /usr/local/lib/android:/unused/android
        - /usr/local/.ghcup:/unused/haskell
        - /usr/share/dotnet:/unused/dotnet
        - /usr/share/swift:/unused/swift
    steps:
      # The runner of a private repository starts 80 % full, which a node reports as a problem. The container uses none of these tools.
      - name: Free disk space
        if: runner.environment == 'github-hosted'
        run: find /unused -mindepth 2 -delete && df -h /tmp
      - run: apt-get update -qq && apt-get install -y -qq ca-certificates curl git libicu72 procps
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: ${{ inputs.sdk }}
      - run: ${{ inputs.command }}
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ inputs.name }}
          # Of the stages, and of the processes that the acceptance suite, the samples and the chaos scripts have started.
          path: |
            artifacts/ci
            artifacts/orleans/artifacts/ci
            /tmp/tmp.*/**/*.log
            /tmp/tmp.*/*/log
