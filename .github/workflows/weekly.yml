# Shows within a week if a new Orleans breaks the build or the tests, and runs seeded worlds that no earlier week has run, and reminders under faults.
name: weekly

on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  newest-orleans:
    uses: ./.github/workflows/check.yml
    with:
      name: newest-orleans
      command: tests/orleans newest

  # The seeds follow from the week since 1970. A failed world prints the command that replays it alone.
  new-seeds:
    uses: ./.github/workflows/check.yml
    with:
      name: new-seeds
      command: |
        worlds=50000
        first=$(($(date +%s) / (7 * 24 * 3600) * worlds))
        simulate="dotnet run -c Release --project verification/Actors.Simulation -- run --seeds $first..$((first + worlds - 1))"
        echo "To replay: git checkout $GITHUB_SHA && $simulate"
        $simulate

  reminders:
    uses: ./.github/workflows/check.yml
    with:
      name: reminders
      command: |
        apt-get install -y -qq iproute2 jq python3
        tests/chaos/shop/build artifacts/alarms alarms
        export BIN=$PWD/artifacts/alarms
        tests/chaos/reminders 900
        tests/chaos/reminders overflow
