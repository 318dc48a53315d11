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
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
        with:
          cache: maven
      # .ci/install takes the API server of Kubernetes from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
      # As root, because some tests mount a directory or become another user. The runner's image has
      # Helm and Chromium, and .ci/run fails if a program is missing or a test is skipped.
      - run: >-
          sudo env CI=true LANG=C.UTF-8 "PATH=$PATH" "JAVA_HOME=$JAVA_HOME"
          "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/run

  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
        with:
          cache: maven
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends busybox prometheus shellcheck strace tmux zsh
      - run: tools/nightly "$RUNNER_TEMP/nightly"
      - if: always()
        run: cat "$RUNNER_TEMP"/nightly/*/*.result >>"$GITHUB_STEP_SUMMARY"
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: nightly
          path: |
            ${{ runner.temp }}/nightly/*/*.log
            ${{ runner.temp }}/nightly/*/fuzz/found
