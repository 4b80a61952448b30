/** The files that run the grader on Gradescope and on GitHub Actions. */
import { join } from "node:path/posix";
import { catalogued } from "../../../judge/core/index.ts";
import { pinnedNode } from "../../course/zone-data.ts";
import { createZip, type GeneratedFile } from "./deliver.ts";

/** The path of the course file within a bundle. The folders of its exercises are beside it. */
export const coursePath = "course/course.yaml";

/** The inputs from which a bundle is generated. */
export interface Bundle {
  /** The grader as an npm package. */
  readonly tarball: Uint8Array;
  /** The exercises to grade; empty for all. */
  readonly exercises: readonly string[];
  /** The course file and the course's own exercises; empty without a course. */
  readonly course: readonly GeneratedFile[];
  /** The instructor's time zone, which applies to deadlines without an offset. */
  readonly timeZone: string;
  /** Sentences about the rules of the course that the platform cannot apply. */
  readonly notApplied: readonly string[];
}

/**
 * A Gradescope autograder: a zip file with `setup.sh` and `run_autograder` at its root, as specified at
 * gradescope-autograders.readthedocs.io ("Autograder Specifications").
 */
export const gradescope = {
  paths: ["autograder.zip", "README.md"],

  async make(bundle: Bundle): Promise<readonly GeneratedFile[]> {
    const { tarball, course } = bundle;
    const zip = await createZip([
      { path: "setup.sh", content: setup, inZip: { mode: 0o100755 } },
      { path: "run_autograder", content: runAutograder(bundle), inZip: { mode: 0o100755 } },
      { path: "paxoslab.tgz", content: tarball, inZip: { mode: 0o100644, compress: false } },
      ...course,
    ]);
    return [
      { path: "autograder.zip", content: zip },
      { path: "README.md", content: gradescopeReadme(bundle) },
    ];
  },
} as const;

const setup = `#!/usr/bin/env bash
# Runs once, when Gradescope builds the image. Installs Node, and the grader from the tarball beside this file.
set -euo pipefail
autograder="\${AUTOGRADER:-/autograder}"
version="\${NODE_VERSION:-${pinnedNode}}"

apt-get update
apt-get install -y --no-install-recommends bubblewrap ca-certificates curl libatomic1 util-linux xz-utils

case "$(uname -m)" in
  x86_64) machine=x64 ;;
  aarch64) machine=arm64 ;;
  *) echo "Unsupported architecture: $(uname -m)" >&2; exit 1 ;;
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

const runAutograder = ({ exercises, course, timeZone }: Bundle): string => `#!/usr/bin/env bash
# Runs for each submission. The paths can be overridden in the environment, for testing outside Gradescope.
set -uo pipefail
autograder="\${AUTOGRADER:-/autograder}"
results="\${RESULTS:-$autograder/results/results.json}"
paxoslab="\${PAXOSLAB:-$autograder/grader/node_modules/.bin/paxoslab}"
export PATH="$autograder/node/bin:$PATH"
# Deadlines without an offset are in this time zone.
export TZ="${timeZone}"

# bubblewrap is still used if it works. The report states which isolation was used.
grade() {
  "$paxoslab" grade "$autograder/submission" --single${exerciseFlags(exercises)} \\
${course.length > 0 ? `    --course "$autograder/source/${coursePath}" \\\n` : ""}    --allow-weak-isolation --format gradescope --out "$results"
}

# If the grader itself fails, retry once. After that, report no score rather than a wrong one.
if ! grade && ! grade; then
  rm -f "$results"
  exit 1
fi
`;

const exerciseFlags = (exercises: readonly string[]): string =>
  exercises.length === 0 ? "" : ` --exercise ${exercises.join(" ")}`;

const gradescopeReadme = (bundle: Bundle): string => `# Autograder for Gradescope

Upload \`autograder.zip\` in the assignment's "Configure Autograder" (base image: Ubuntu 22.04 or later), and try it there with
"Test Autograder".

- Graded: ${bundle.exercises.join(", ") || "every exercise for which there is a submission"}. Students submit
  \`SLUG.ts\` (in any folder), or a notebook with the solution in a cell tagged \`exercise:SLUG\`.
${bundle.course.length === 0 ? "" : gradescopeTimes(bundle)}- Each submission gets different test inputs. The seed of each exercise is in the submission's extra data, under
  \`paxoslab.seeds\`; with it, \`paxoslab check FILE --seed SEED\` reproduces the verdict on your own machine.
${mayGradeProject(bundle) ? projectTimeout : ""}- **Isolation.** Gradescope's containers usually allow no namespaces, so bubblewrap does not work there. Submissions then run in an
  interpreter (QuickJS) inside the grader: one layer of isolation instead of three. \`run_autograder\` allows this with
  \`--allow-weak-isolation\`. Where bubblewrap works, it is used; the extra data says which it was, under
  \`paxoslab.isolation\`. For important grades, download the submissions and grade them with
  \`paxoslab grade\` on your own Linux machine.
- The image is built once, by \`setup.sh\`: it fetches Node from nodejs.org and the grader's dependencies from npm. The grader itself
  is in the zip.
${contentsSection(bundle)}`;

const mayGradeProject = ({ exercises }: Bundle): boolean =>
  exercises.length === 0 || exercises.some((slug) => catalogued(slug).isProject);

/** The limits are those on the page "Troubleshooting" of Gradescope's manual. */
const projectTimeout = `\
- **For a project, set the timeout to 40 minutes**, the maximum, in the assignment's settings, and allocate a whole CPU. By default,
  Gradescope stops the autograder after 10 minutes on a fraction of a CPU and gives 0 points, which can happen to a correct solution.
  If a submission still times out, grade it on your own machine.
`;

const gradescopeTimes = ({ timeZone }: Bundle): string => `\
- The course's deadline and late rule apply to Gradescope's submission time. A deadline without a zone is in the time zone
  ${timeZone}. Each submission is scored on its own, so a late one can score less than an earlier one.
- To grant an extension, give the student a later due date in Gradescope. In a group, the longest extension counts.
`;

export const referenceNotice =
  "The judge compares answers with a correct program, so the bundle contains one for each exercise that it grades, without comments.";

const contentsSection = ({ notApplied }: Bundle): string => `
## What the bundle contains

It contains the grader, and the course's rules for all students, without
comments. After changing the course, write the bundle again with \`paxoslab grade --init\`.

${referenceNotice}
${notApplied.length === 0 ? "" : `\n## Rules that are not applied\n\n${notApplied.map((text) => `- ${text}\n`).join("")}`}`;

const workflowPath = ".github/workflows/grade.yml";
const ourFolder = ".github/paxoslab";
const tarballPath = `${ourFolder}/paxoslab.tgz`;
export const actionsCoursePath = `${ourFolder}/${coursePath}`;
const readmePath = `${ourFolder}/README.md`;

/** A workflow of GitHub Actions that grades what is checked out. */
export const actions = {
  paths: [workflowPath, tarballPath, readmePath, actionsCoursePath],

  make(bundle: Bundle): readonly GeneratedFile[] {
    const { tarball, exercises, course, timeZone } = bundle;
    return [
      { path: workflowPath, content: workflow(exercises, course.length > 0, timeZone) },
      { path: tarballPath, content: tarball },
      { path: readmePath, content: readme + contentsSection(bundle) },
      ...course.map(({ path, content }) => ({ path: join(ourFolder, path), content })),
    ];
  },
} as const;

const workflow = (
  exercises: readonly string[],
  hasCourse: boolean,
  timeZone: string,
): string => `# Written by paxoslab grade --init actions; ${readmePath} says what to set.
name: grade

on:
  push:
  workflow_dispatch:

permissions:
  contents: read

env:
  # Grade one submission. In a course repository, set SUBMISSIONS to the folder of all submissions and leave HOW empty.
  SUBMISSIONS: .
  HOW: --single
  EXERCISES: ${exercises.length === 0 ? '""' : `--exercise ${exercises.join(" ")}`}
  # Deadlines without an offset are in this time zone.
  TZ: "${timeZone}"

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
          # Each commit gets its own reproducible test inputs. The seed does not reveal the secret.
          seed=()
          if [ -n "$SECRET" ]; then
            seed=(--seed "commit $GITHUB_SHA $SECRET")
          fi
          read -ra flags <<< "$HOW $EXERCISES"
          paxoslab grade "$GITHUB_WORKSPACE/$SUBMISSIONS" "\${flags[@]}" "\${seed[@]}"${courseFlag(hasCourse)} --format json --out grades/grades.json
      - name: Report
        # Run even if some submissions could not be judged, because the others have grades.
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

/** The workflow steps that check out the submissions and install the sandbox and the grader. */
const preparingSteps = `\
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          # A submission's package.json must not influence the setup.
          package-manager-cache: false
      - name: Install the sandbox
        run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends bubblewrap
          # Ubuntu 24.04 denies user namespaces to programs without an AppArmor profile.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # The remaining steps run outside the checkout, so that no configuration file of a submission is read.
      - name: Install the grader
        working-directory: \${{ runner.temp }}
        run: |
          npm install --prefix grader --omit=dev --ignore-scripts --no-audit --no-fund "$GITHUB_WORKSPACE/${tarballPath}"
          echo "$PWD/grader/node_modules/.bin" >> "$GITHUB_PATH"
      - name: Check the sandbox
        working-directory: \${{ runner.temp }}
        run: paxoslab doctor`;

const courseFlag = (hasCourse: boolean): string =>
  hasCourse ? ` --course "$GITHUB_WORKSPACE/${actionsCoursePath}"` : "";

const readme = `# Grading by GitHub Actions

\`${workflowPath}\` grades what is checked out, at every push. Points and explanations are in the summary of the run; the artifact
\`grades\` has them as JSON, JUnit XML and pages with diagrams.

- Set the repository secret \`PAXOSLAB_SEED\` to any long random text (for an organisation once, for all repositories). The test inputs then depend
  on it and on the commit: each commit gets different ones, and the same ones when it is graded again. Without the secret, each
  run uses new ones. The report records the seed, which does not reveal the secret.
- \`EXERCISES\` at the top of the workflow says what is graded.
- A folder \`course\` beside this file holds the rules of \`--course\` and the judges of its own exercises. Everybody who can read this
  repository can read them.
- bubblewrap isolates submissions. \`paxoslab doctor\` stops the job where that does not work.
- **In a repository that students can push to this is feedback and not a grade**: a student who can push can change the workflow, this
  tarball, and what they print. For grades, run it in a repository of the course, on a folder of submissions: set
  \`SUBMISSIONS: submissions\` and \`HOW: ""\`.
- \`paxoslab.tgz\` is the grader. To update it, delete this folder and the workflow, and run \`paxoslab grade --init actions .\` again.
`;
