#!/bin/bash
# Judges one homework in four shards. Submit it in the semester's folder, which the nodes share and where paxoslab is installed.
# With a Node older than 24, run `npx paxoslab --version` on the login node first: it downloads a newer one.
#   SEED="a long secret text" sbatch --wait slurm-array.sbatch hw1
#   npx --no -- paxoslab semester grade hw1 --from grades/hw1/shards/*-of-4.json
#SBATCH --job-name=grade
#SBATCH --array=0-3
#SBATCH --cpus-per-task=2
#SBATCH --mem=2G
#SBATCH --time=04:00:00
#SBATCH --requeue
set -euo pipefail

# Without --no, npx would download an unrelated package if paxoslab is not installed in this folder.
# A task that is requeued resumes from the verdicts that it has saved.
npx --no -- paxoslab semester grade "$1" --seed "$SEED" --jobs "${SLURM_CPUS_PER_TASK:-1}" \
  --shard "$SLURM_ARRAY_TASK_ID/4"
