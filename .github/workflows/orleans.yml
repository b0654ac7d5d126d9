# Shows within a week if a new Orleans breaks the build or the tests.
name: orleans

on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  newest:
    uses: ./.github/workflows/check.yml
    with:
      name: newest-orleans
      command: tests/orleans newest
