/** Grades a Moodle download whole and in four shards. With SLURM=1, the shards run as the manual's array job on this machine. */
import { execFile } from "node:child_process";
import { chmodSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isDeepStrictEqual, promisify } from "node:util";
import { root } from "../../dev/places.ts";
import { shellArgument } from "../../src/text/index.ts";
import { processTree } from "../../test/cli/e2e/bad-steps/table.ts";
import { program } from "../../test/support/program.ts";
import { writeFiles, zip } from "../../test/grader/fixtures.ts";
import { formatSeconds } from "../measure.ts";
import { sized } from "../size.ts";

const recipe = shellArgument(join(root, "docs/many-machines/slurm-array.sbatch"));
const shards =
  process.env["SLURM"] === "1"
    ? `sbatch --wait ${recipe} hw1`
    : `for i in 0 1 2 3; do SLURM_ARRAY_TASK_ID=$i SLURM_CPUS_PER_TASK=2 bash ${recipe} hw1; done`;
const grade = "node_modules/.bin/paxoslab semester grade hw1";

export async function largeClass(): Promise<void> {
  for (const size of sized([100, 1_000], [4])) {
    const folder = await semesterOf(size);
    const takeGrades = (): unknown => {
      const [report, ...tables] = ["hw1/grades.json", "total.csv"].map((name) =>
        readFileSync(join(folder, "grades", name), "utf8"),
      );
      rmSync(join(folder, "grades"), { recursive: true });
      return [JSON.parse(report!), ...tables];
    };
    console.log(`${size} students, whole: ${await measure(`${grade} --seed "$SEED" --jobs 2`, folder)}`);
    const whole = takeGrades();
    console.log(`  four shards: ${await measure(shards, folder)}`);
    console.log(`  merge: ${await measure(`${grade} --from grades/hw1/shards/*.json`, folder)}`);
    if (!isDeepStrictEqual(whole, takeGrades()))
      throw new Error(`The shards in ${folder} give different grades.`);
    rmSync(folder, { recursive: true });
  }
}

/** Each student has six files. One in five hands in the stub, and one in seven is late. */
async function semesterOf(size: number): Promise<string> {
  const [right, stub] = ["solutions", "exercises"].map((folder) =>
    readFileSync(join(root, folder, "quorum/quorum.ts"), "utf8"),
  );
  const numbers = Array.from({ length: size }, (_, index) => 1_001 + index);
  const others = ["README.md", "quorum.test.ts", "package.json", "tsconfig.json", "Declaration.pdf"];
  const files = numbers.flatMap((number) =>
    [["quorum.ts", number % 5 === 0 ? stub : right], ...others.map((name) => [name, "\n"])].map(
      ([name, text]) => [`Student S${number}_${number}_assignsubmission_file/${name}`, text!] as const,
    ),
  );
  const rows = numbers.map(
    (number) => `Participant ${number},Student S${number},2026-10-${number % 7 === 0 ? 12 : 10} 10:00`,
  );
  const folder = await writeFiles(mkdtempSync(join(tmpdir(), "large-class-")), {
    "course.yaml": "homework: { hw1: { exercises: [quorum], deadline: 2026-10-11 } }\nlate: { perDay: 10% }",
    "class.csv": numbers.map((number) => `Student S${number}`).join("\n"),
    "submissions/hw1/download.zip": await zip(Object.fromEntries(files)),
    "submissions/hw1/worksheet.csv": ["Identifier,Full name,Last modified (submission)", ...rows].join("\n"),
    // Slurm's tasks are not our descendants, so each records its process ID.
    "node_modules/.bin/paxoslab": `#!/bin/sh\necho $$ >> pids\nexec ${[process.execPath, program].map((path) => shellArgument(path)).join(" ")} "$@"\n`,
    pids: "",
  });
  chmodSync(join(folder, "node_modules/.bin/paxoslab"), 0o755);
  return folder;
}

/** The wall time of a script, and the peak resident memory of its latest `paxoslab` command with all its child processes. */
async function measure(script: string, cwd: string): Promise<string> {
  let peak = 0;
  const sampling = setInterval(() => {
    const pid = readFileSync(join(cwd, "pids"), "utf8").trim().split("\n").at(-1);
    peak = Math.max(
      peak,
      [...processTree(Number(pid)).values()].reduce((sum, bytes) => sum + bytes, 0),
    );
  }, 200);
  const began = performance.now();
  const env = { ...process.env, SEED: "a long secret text" };
  await promisify(execFile)("bash", ["-ec", script], { cwd, env }).finally(() => clearInterval(sampling));
  return `${formatSeconds((performance.now() - began) / 1_000)}, ${Math.round(peak / 2 ** 20)} MB`;
}
