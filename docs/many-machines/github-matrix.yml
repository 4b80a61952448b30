# Grades the folder `submissions` of a private repository of the course on four machines, and puts the parts together.
# The repository also holds paxoslab-0.3.0.tgz, which `npm pack` makes in a clone of Paxos Lab.
name: grade the class

on: workflow_dispatch

permissions:
  contents: read

jobs:
  part:
    runs-on: ubuntu-24.04
    strategy:
      matrix:
        part: [0, 1, 2, 3]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          package-manager-cache: false
      - name: Install the sandbox
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends bubblewrap
          # Ubuntu 24.04 keeps namespaces from programs without a profile of their own.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Grade a quarter
        working-directory: ${{ runner.temp }}
        env:
          SEED: ${{ secrets.PAXOSLAB_SEED }}
        run: |
          # Exit code 5 means: graded, but look at the report.
          npx --yes --package "$GITHUB_WORKSPACE/paxoslab-0.3.0.tgz" paxoslab grade "$GITHUB_WORKSPACE/submissions" --exercise acceptor \
            --seed "$SEED" --shard ${{ matrix.part }}/4 --format json --out ${{ matrix.part }}.json || [ $? -eq 5 ]
      - uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.part }}
          path: ${{ runner.temp }}/${{ matrix.part }}.json

  whole:
    needs: part
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - run: >-
          npx --yes --package ./paxoslab-0.3.0.tgz paxoslab grade
          --from 0.json 1.json 2.json 3.json --format csv --out grades.csv || [ $? -eq 5 ]
      - uses: actions/upload-artifact@v7
        with:
          name: grades
          path: grades.csv
