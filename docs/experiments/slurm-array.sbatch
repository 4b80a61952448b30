#!/bin/bash
# One sweep as an array of tasks; the results are files in a folder that all nodes see.
# With a Node older than 24, run `npx paxoslab --version` on the login node first: it downloads a newer one.
#   sbatch slurm-array.sbatch
#   npx --no -- paxoslab experiment merge results/shard-*.json --out results/quorum-latency.json
#SBATCH --job-name=quorum-latency
#SBATCH --array=0-1
#SBATCH --cpus-per-task=2
#SBATCH --mem=1G
#SBATCH --time=01:00:00
#SBATCH --requeue
set -euo pipefail

mkdir -p results
# Without --no, npx would download an unrelated package if paxoslab is not installed in this folder.
# A task that is requeued goes on where it was: the cache lies with the results.
npx --no -- paxoslab experiment quorum-latency --seeds 1000 --cache results/cache \
  --jobs "${SLURM_CPUS_PER_TASK:-1}" \
  --shard "$SLURM_ARRAY_TASK_ID/$SLURM_ARRAY_TASK_COUNT" \
  --out "results/shard-$SLURM_ARRAY_TASK_ID.json"
