# Runs the quick tests, the static checks and the journeys on Linux. Pull requests and releases wait for it.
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
    timeout-minutes: 30
    # A later push to a pull request replaces the check of an earlier one.
    concurrency:
      group: check-${{ github.event.pull_request.number || github.run_id }}
      cancel-in-progress: true
    container:
      # .ci/run is written for Debian, and for the oldest Node that the README names.
      image: node:26-bookworm
      # The grader's tests need namespaces. The kernel's tests need a first process that collects ended ones.
      options: --privileged --init --shm-size 2g
    env:
      # Firefox refuses to run as root in the home folder of another user.
      HOME: /root
    steps:
      - uses: actions/checkout@v7
        with:
          # Tests read earlier releases from the history. And where somebody has committed a solution over a stub, the build finds the stub in it.
          fetch-depth: 0
          persist-credentials: false
      # The folder belongs to the runner's user, and the container runs as root. To clone it, git must trust its .git too.
      - run: git config --global --add safe.directory "*"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run
