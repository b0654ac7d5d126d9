# Each stage of .ci/run as a job, and README's commands on Windows and macOS.
name: build

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  # In a call from release.yml, github.workflow is "release", whose group this workflow would wait for.
  group: build-${{ github.ref }}
  cancel-in-progress: true

jobs:
  stages:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        run: echo "names=$(.ci/run --help | awk '/^  /{ print $1 }' | jq -Rnc '[inputs]')" >> "$GITHUB_OUTPUT"

  stage:
    name: ${{ matrix.stage }}
    needs: stages
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.stages.outputs.names) }}
    uses: ./.github/workflows/check.yml
    with:
      name: ${{ matrix.stage }}
      command: .ci/run ${{ matrix.stage }}

  # The other jobs take the latest SDK that global.json accepts.
  earliest-sdk:
    uses: ./.github/workflows/check.yml
    with:
      name: earliest-sdk
      command: .ci/run test build packages
      sdk: 10.0.100

  readme:
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - system: windows-latest
            browser: C:\Program Files\Google\Chrome\Application\chrome.exe
          - system: macos-latest
            browser: /Applications/Google Chrome.app/Contents/MacOS/Google Chrome
    defaults:
      run:
        shell: bash
    env:
      ACTORS_BROWSER: ${{ matrix.browser }}
      DOTNET_NOLOGO: 1
      DOTNET_CLI_TELEMETRY_OPTOUT: 1
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      - if: runner.os == 'macOS'
        run: brew install bash
      # A runner's disk can start 80 % full, which a node reports as a problem. So the temporary files get a volume of their own.
      - if: runner.os == 'macOS'
        run: |
          hdiutil create -size 20g -type SPARSE -fs APFS -volname tests -attach "$RUNNER_TEMP/tests"
          echo "TMPDIR=/Volumes/tests" >> "$GITHUB_ENV"
      - if: runner.os == 'Windows'
        shell: pwsh
        run: |
          "create vdisk file=$env:RUNNER_TEMP\tests.vhdx maximum=20480 type=expandable", "attach vdisk", "create partition primary",
            "format fs=ntfs quick", "assign letter=T" | Set-Content "$env:RUNNER_TEMP\tests.txt"
          diskpart /s "$env:RUNNER_TEMP\tests.txt"
          New-Item -ItemType Directory T:\tmp
          "TMP=T:\tmp", "TEMP=T:\tmp" | Add-Content $env:GITHUB_ENV
      - run: .ci/readme
      - if: ${{ !cancelled() }}
        run: dotnet test --logger trx
      - name: The other tests that need no Linux
        if: ${{ !cancelled() }}
        run: dotnet test -m:2 --logger trx --filter 'Tier!=Product'
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.system }}
          path: "**/TestResults"
