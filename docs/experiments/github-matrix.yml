# One sweep on as many machines as the matrix has shards, and then a job that makes one result of theirs.
name: quorum-latency
on: workflow_dispatch
jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      matrix:
        shard: [0, 1]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - run: mkdir -p results
      - run: >-
          npx --no -- paxoslab experiment quorum-latency --seeds 1000
          --shard ${{ matrix.shard }}/${{ strategy.job-total }} --out results/shard-${{ matrix.shard }}.json
      - uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: results/shard-${{ matrix.shard }}.json
  merge:
    needs: shard
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - uses: actions/download-artifact@v8
        with: { path: results, merge-multiple: true }
      - run: npx --no -- paxoslab experiment merge results/shard-*.json --out results/quorum-latency.json
      - uses: actions/upload-artifact@v7
        with:
          name: quorum-latency
          path: results/quorum-latency.json
