name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      # .ci/run installs these itself only when it runs as root.
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends busybox prometheus shellcheck tmux
      - run: .ci/run

  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        part: [thorough, campaigns, drills, trials, fuzz]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends busybox prometheus shellcheck tmux
      - run: tools/nightly "$RUNNER_TEMP/nightly" "$PART"
        env:
          PART: ${{ matrix.part }}
      - if: always()
        run: cat "$RUNNER_TEMP/nightly/summary.txt" >>"$GITHUB_STEP_SUMMARY"
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: nightly-${{ matrix.part }}
          path: |
            ${{ runner.temp }}/nightly/*.log
            ${{ runner.temp }}/nightly/fuzz/found
