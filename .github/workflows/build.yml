# Each stage of .ci/run as a job, and README's commands on Windows and macOS.
name: build

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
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
