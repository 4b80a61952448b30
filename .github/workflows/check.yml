# Runs the static checks and every ordinary test on Linux, and the quick tests on Windows and macOS. Pull requests and
# releases wait for it.
name: Check

on:
  pull_request:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # A later push to a pull request replaces the check of an earlier one.
    concurrency:
      group: check-${{ github.event.pull_request.number || github.run_id }}
      cancel-in-progress: true
    container:
      # .ci/run is written for Debian, and for the oldest Node that the README names.
      image: node:20-bookworm
      # The grader's tests need namespaces. The kernel's tests need a first process that collects ended ones.
      options: --privileged --init --shm-size 2g
    steps:
      - uses: actions/checkout@v7
        with:
          # Where somebody has committed a solution over a stub, the build finds the stub in the history.
          fetch-depth: 0
          persist-credentials: false
      # The folder belongs to the runner's user, and the container runs as root.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run

  # The README's commands and one lesson, on the other systems that it names. Node 22 also exercises the download of Node 24.
  systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
        node: [22, 24]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
      - run: npm ci
      - run: node dist/programs/cli/bin.js run notebooks/02-single-decree.ipynb
      - run: npm test
        env:
          # Skips the tests whose program is missing, such as those of Linux's sandbox, instead of failing them.
          CI: "false"
