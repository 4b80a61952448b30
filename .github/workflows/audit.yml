# Looks for known vulnerabilities in the locked dependencies: every week, and whenever a pull request changes them.
name: Audit

on:
  schedule:
    - cron: "17 5 * * 1"
  pull_request:
    paths: [package-lock.json]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The libraries that the build bundles into dist are devDependencies, so those have to be included.
      - run: npm audit --package-lock-only --include=dev
