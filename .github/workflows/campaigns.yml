# Runs the tests that are too long for a pull request: random campaigns, and comparisons with other tools.
# GitHub does not run scheduled workflows in a fork until its owner enables them.
name: Campaigns

on:
  schedule:
    - cron: "27 2 * * *"
  workflow_dispatch:
  workflow_call:
    inputs:
      all:
        description: Run every row of the tables that take turns
        type: boolean

permissions:
  contents: read

jobs:
  campaigns:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    runs-on: ubuntu-latest
    timeout-minutes: 360
    # The same machine as in check.yml, which gives the reasons.
    container:
      image: node:26-bookworm
      options: --privileged --init --shm-size 2g
    env:
      HOME: /root
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "*"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/install-programs
      - run: npm ci
      - if: inputs.all
        run: echo PAXOSLAB_TURN=all >> "$GITHUB_ENV"
      - run: npm run test:campaigns -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}
