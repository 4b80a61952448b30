# Runs the static checks and every ordinary test on Linux. Pull requests and releases wait for it.
name: Check

on:
  pull_request:
  workflow_call:
    inputs:
      all:
        description: Run every row of the tables that take turns
        type: boolean
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # A later push to a pull request replaces the check of an earlier one.
    concurrency:
      group: check-${{ github.event.pull_request.number || github.run_id }}-${{ matrix.shard }}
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
          # The history gives the turn. And where somebody has committed a solution over a stub, the build finds the stub in it.
          fetch-depth: 0
          persist-credentials: false
      # The folder belongs to the runner's user, and the container runs as root. To clone it, git must trust its .git too.
      - run: git config --global --add safe.directory "*"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run ${{ inputs.all && '--all' || '' }} ${{ matrix.shard }}/${{ strategy.job-total }}
