# Judges hw1 on four machines, in a private repository that holds the semester's folder, and merges the shards.
# The repository also holds paxoslab-0.6.0.tgz, which `npm pack` makes in a clone of Paxos Lab.
# Commit the artifact `grades` as the folder of that name, because free late days depend on the earlier homework.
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
          node-version: 26
          package-manager-cache: false
      - name: Install the sandbox
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends bubblewrap
          # Ubuntu 24.04 keeps namespaces from programs without a profile of their own.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Grade a quarter
        env:
          SEED: ${{ secrets.PAXOSLAB_SEED }}
        run: >-
          npx --yes --package ./paxoslab-0.6.0.tgz paxoslab semester grade hw1
          --seed "$SEED" --shard ${{ matrix.part }}/4
      - uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.part }}
          path: grades/hw1/shards/${{ matrix.part }}-of-4.json*

  whole:
    needs: part
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          pattern: part-*
          path: grades/hw1/shards
          merge-multiple: true
      # Exit code 5 means that the class was graded, but the log lists items to review.
      - run: >-
          npx --yes --package ./paxoslab-0.6.0.tgz paxoslab semester grade hw1
          --from grades/hw1/shards/*-of-4.json || [ $? -eq 5 ]
      - uses: actions/upload-artifact@v7
        with:
          name: grades
          path: grades
