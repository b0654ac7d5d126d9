# README's commands on each system. All other checks need Linux, and are in .ci/run.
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
  test:
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - system: ubuntu-latest
            browser: /usr/bin/google-chrome
          - system: windows-latest
            browser: C:\Program Files\Google\Chrome\Application\chrome.exe
          - system: macos-latest
            browser: /Applications/Google Chrome.app/Contents/MacOS/Google Chrome
    env:
      ACTORS_BROWSER: ${{ matrix.browser }}
      DOTNET_NOLOGO: 1
      DOTNET_CLI_TELEMETRY_OPTOUT: 1
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with:
          dotnet-version: 10.0.x
      # The lock file of Silo names a package whose version follows the SDK, and this takes the latest SDK.
      - run: dotnet build Actors.sln -c Release -p:RestoreLockedMode=false
      # The filter selects the tests of both tiers.
      - run: dotnet test Actors.sln -c Release --no-build -m:2 --filter "FullyQualifiedName~."
