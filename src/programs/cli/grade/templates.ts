/** The files that run the grader on Gradescope and on GitHub Actions. */
import { join } from "node:path/posix";
import { fallbackVersion } from "../../../notebook/runtime/fallback-node.js";
import { zipped, type GeneratedFile } from "./deliver.ts";

/** Where the course's file lies among what is written, with the folders of its exercises beside it. */
export const coursePath = "course/course.yaml";

/**
 * An autograder for Gradescope: a zip file with `setup.sh` and `run_autograder` at its root, as
 * gradescope-autograders.readthedocs.io ("Autograder Specifications") wants it.
 */
export const gradescope = {
  places: ["autograder.zip", "README.md"],

  async make(
    tarball: Uint8Array,
    exercises: readonly string[],
    course: readonly GeneratedFile[],
  ): Promise<readonly GeneratedFile[]> {
    const zip = await zipped([
      { path: "setup.sh", content: setup, inZip: { mode: 0o100755 } },
      {
        path: "run_autograder",
        content: runAutograder(exercises, course.length > 0),
        inZip: { mode: 0o100755 },
      },
      { path: "paxoslab.tgz", content: tarball, inZip: { mode: 0o100644, compress: false } },
      ...course,
    ]);
    return [
      { path: "autograder.zip", content: zip },
      { path: "README.md", content: gradescopeReadme(exercises, course) },
    ];
  },
} as const;

const setup = `#!/usr/bin/env bash
# Once, when Gradescope builds the image: Node, and the grader out of the tarball beside this file.
set -euo pipefail
autograder="\${AUTOGRADER:-/autograder}"
version="\${NODE_VERSION:-${fallbackVersion}}"

apt-get update
apt-get install -y --no-install-recommends bubblewrap ca-certificates curl util-linux xz-utils

case "$(uname -m)" in
  x86_64) machine=x64 ;;
  aarch64) machine=arm64 ;;
  *) echo "There is no Node for $(uname -m) here." >&2; exit 1 ;;
esac
name="node-v$version-linux-$machine"
cd "$(mktemp -d)"
curl -fsSLO "https://nodejs.org/dist/v$version/$name.tar.xz"
curl -fsSL "https://nodejs.org/dist/v$version/SHASUMS256.txt" | grep " $name.tar.xz$" | sha256sum -c -
mkdir -p "$autograder/node"
tar -xJf "$name.tar.xz" -C "$autograder/node" --strip-components=1

export PATH="$autograder/node/bin:$PATH"
npm install --prefix "$autograder/grader" --omit=dev --ignore-scripts --no-audit --no-fund "$autograder/source/paxoslab.tgz"
"$autograder/grader/node_modules/.bin/paxoslab" --version
`;

const runAutograder = (exercises: readonly string[], hasCourse: boolean): string => `#!/usr/bin/env bash
# For each submission. The places can be set from outside, to try this somewhere else.
set -uo pipefail
autograder="\${AUTOGRADER:-/autograder}"
results="\${RESULTS:-$autograder/results/results.json}"
paxoslab="\${PAXOSLAB:-$autograder/grader/node_modules/.bin/paxoslab}"
export PATH="$autograder/node/bin:$PATH"

# Where bubblewrap works it is used all the same; the report says which isolation there was.
grade() {
  "$paxoslab" grade "$autograder/submission" --single${exerciseFlags(exercises)} \\
${hasCourse ? `    --course "$autograder/source/${coursePath}" \\\n` : ""}    --allow-weak-isolation --format gradescope --out "$results"
}

# What could not be judged through no fault of the submission is tried again, and then gets no score rather than a wrong one.
if ! grade && ! grade; then
  rm -f "$results"
  exit 1
fi
`;

const exerciseFlags = (exercises: readonly string[]): string =>
  exercises.length === 0 ? "" : ` --exercise ${exercises.join(" ")}`;

const gradescopeReadme = (
  exercises: readonly string[],
  course: readonly GeneratedFile[],
): string => `# Autograder for Gradescope

Upload \`autograder.zip\` in the assignment's "Configure Autograder" (base image: Ubuntu 22.04 or later), and try it there with
"Test Autograder".

- Graded: ${exercises.length === 0 ? "every exercise for which there is a submission" : exercises.join(", ")}. Students hand in
  \`SLUG.ts\` (in folders as they like), or a notebook with the solution in a cell tagged \`exercise:SLUG\`.
${course.length === 0 ? "" : "- The zip holds your course file and its exercises. After a change to them, make the zip again and upload it.\n"}- Each submission gets different questions, from a random seed. The seed is in the submission's extra data, under
  \`paxoslab.seed\`; with it, \`paxoslab grade FOLDER --single --seed SEED\` gives the same verdict on your own machine.
- **Isolation.** Gradescope's containers usually allow no namespaces, so bubblewrap does not work there. Submissions then run in an
  interpreter (QuickJS) inside the grader: one layer of isolation instead of three. \`run_autograder\` allows this with
  \`--allow-weak-isolation\`. Where bubblewrap works, it is used; the extra data says which it was, under
  \`paxoslab.isolation\`. For important grades, download the submissions and grade them with
  \`paxoslab grade\` on a Linux machine of your own.
- The image is built once, by \`setup.sh\`: it fetches Node from nodejs.org and the grader's dependencies from npm. The grader itself
  is in the zip.
`;

const workflowPath = ".github/workflows/grade.yml";
const ourFolder = ".github/paxoslab";
const tarballPath = `${ourFolder}/paxoslab.tgz`;
const readmePath = `${ourFolder}/README.md`;

/** A workflow of GitHub Actions that grades what is checked out. */
export const actions = {
  places: [workflowPath, tarballPath, readmePath, join(ourFolder, coursePath)],

  make(
    tarball: Uint8Array,
    exercises: readonly string[],
    course: readonly GeneratedFile[],
  ): readonly GeneratedFile[] {
    return [
      { path: workflowPath, content: workflow(exercises, course.length > 0) },
      { path: tarballPath, content: tarball },
      { path: readmePath, content: readme },
      ...course.map(({ path, content }) => ({ path: join(ourFolder, path), content })),
    ];
  },
} as const;

const workflow = (
  exercises: readonly string[],
  hasCourse: boolean,
): string => `# Written by paxoslab grade --init actions; ${readmePath} says what to set.
name: grade

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

env:
  # One submission. In a repository of the course: the folder of all submissions, and HOW empty.
  SUBMISSIONS: .
  HOW: --single
  EXERCISES: ${exercises.length === 0 ? '""' : `--exercise ${exercises.join(" ")}`}

jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
${preparingSteps}
      - name: Grade
        working-directory: \${{ runner.temp }}
        env:
          SECRET: \${{ secrets.PAXOSLAB_SEED }}
        run: |
          # Other questions for every commit, the same when it is graded again; the secret cannot be told from the seed.
          seed=()
          if [ -n "$SECRET" ]; then
            seed=(--seed "$((16#$(printf '%s %s' "$SECRET" "$GITHUB_SHA" | sha256sum | cut -c1-7)))")
          fi
          paxoslab grade "$GITHUB_WORKSPACE/$SUBMISSIONS" $HOW $EXERCISES "\${seed[@]}"${courseFlag(hasCourse)} --format json --out grades/grades.json
      - name: Report
        # Also when some could not be judged: the others have their grades.
        if: \${{ !cancelled() }}
        working-directory: \${{ runner.temp }}
        run: |
          code=0
          paxoslab grade --from grades/grades.json${courseFlag(hasCourse)} --format markdown >> "$GITHUB_STEP_SUMMARY" || code=$?
          paxoslab grade --from grades/grades.json${courseFlag(hasCourse)} --format junit --out grades/junit.xml || code=$?
          paxoslab grade --from grades/grades.json${courseFlag(hasCourse)} --format html --out grades/pages || code=$?
          exit "$code"
      - uses: actions/upload-artifact@v7
        if: \${{ !cancelled() }}
        with:
          name: grades
          path: \${{ runner.temp }}/grades
`;

/** The steps that bring the submissions, the sandbox and the grader to the machine. */
const preparingSteps = `\
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          # A submission's package.json decides nothing here.
          package-manager-cache: false
      - name: Install what isolates submissions
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends bubblewrap
          # Ubuntu 24.04 keeps namespaces from programs without a profile of their own.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # This and what follows runs outside of the checkout, where no settings of a submission are read.
      - name: Install the grader
        working-directory: \${{ runner.temp }}
        run: |
          npm install --prefix grader --omit=dev --ignore-scripts --no-audit --no-fund "$GITHUB_WORKSPACE/${tarballPath}"
          echo "$PWD/grader/node_modules/.bin" >> "$GITHUB_PATH"
      - name: Say what this machine can do
        working-directory: \${{ runner.temp }}
        run: paxoslab doctor`;

const courseFlag = (hasCourse: boolean): string =>
  hasCourse ? ` --course "$GITHUB_WORKSPACE/${ourFolder}/${coursePath}"` : "";

const readme = `# Grading by GitHub Actions

\`${workflowPath}\` grades what is checked out, at every push. Points and explanations are in the summary of the run; the artifact
\`grades\` has them as JSON, JUnit XML and pages with diagrams.

- Set the repository secret \`PAXOSLAB_SEED\` to any long random text (for an organisation once, for all repositories). The questions then depend
  on it and on the commit: each commit gets different ones, and the same ones when it is graded again. Without the secret, each
  run draws them again. The report names the seed, which does not reveal the secret.
- \`EXERCISES\` at the top of the workflow says what is graded.
- A folder \`course\` beside this file holds the file of \`--course\` and its exercises, if there was one: change it there. It shows how
  an exercise is judged and its solution, so keep it out of repositories that students can read.
- bubblewrap isolates submissions. \`paxoslab doctor\` stops the job where that does not work.
- **In a repository that students can push to this is feedback and not a grade**: a student who can push can change the workflow, this
  tarball, and what they print. For grades, run it in a repository of the course, on a folder of submissions: set
  \`SUBMISSIONS: submissions\` and \`HOW: ""\`.
- \`paxoslab.tgz\` is the grader as packed by npm; to renew it, delete it with the workflow and run \`paxoslab grade --init actions .\`
  again.
`;
