# Runs the quick tests and one lesson on Windows and macOS.
# Nothing waits for this workflow: docs/contributing.md says when to change that.
name: Windows and macOS

on:
  pull_request:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      - run: node dist/cli/bin.js run notebooks/02-single-decree.ipynb
      - run: npm test
        env:
          # Skips the tests whose program is missing, such as those of Linux's sandbox, instead of failing them.
          CI: "false"
