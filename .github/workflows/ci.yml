name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
  workflow_call:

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
        id: newest
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      # .ci/install takes the API server of Kubernetes from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
      # As root, because some tests mount a directory or become another user. The runner's image has
      # Helm and Chromium, and .ci/run fails if a program is missing or a test is skipped.
      - run: >-
          sudo env CI=true LANG=C.UTF-8 "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "NEWEST_JAVA_HOME=$NEWEST_JAVA_HOME"
          "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/run
        env:
          NEWEST_JAVA_HOME: ${{ steps.newest.outputs.path }}

  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        part: [thorough, campaigns, drills, trials, watch, fuzz]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends busybox prometheus shellcheck strace tmux zsh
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
