# Runs the tests that are too long for a pull request: the slow tests of each part, and the campaigns. Releases wait for it.
# GitHub does not run scheduled workflows in a fork until its owner enables them.
name: Nightly

on:
  schedule:
    - cron: "27 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Each folder of `test` is a part.
      - id: list
        run: echo "parts=$(cd test && jq --null-input --compact-output '$ARGS.positional' --args -- *)" >> "$GITHUB_OUTPUT"

  parts:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    # The same machine as in check.yml, which gives the reasons.
    container:
      image: node:26-bookworm
      options: --privileged --init --shm-size 2g
    env:
      HOME: /root
      PART: ${{ matrix.part }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "*"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run "$PART"

  campaigns:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    runs-on: ubuntu-latest
    timeout-minutes: 360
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
      - run: .ci/install-programs --all
      - run: npm ci
      - run: npm run test:campaigns -- --shard ${{ matrix.shard }}/${{ strategy.job-total }}
