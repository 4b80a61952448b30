/** Runs a build's commands on the files in `inputs`, to observe their exit codes and their JSON and CSV. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fieldsOfCsv, fieldsOfJson, type Observation, type Observations } from "./shape.ts";

export interface Place {
  /** The path of `bin.js`. */
  readonly program: string;
  /** A copy of `inputs`, in which the program runs. */
  readonly folder: string;
}

/** A command line, and what it writes for programs: standard output in this format, or these files. */
type Command = readonly [line: string, ...outputs: readonly string[]];

export const graded = "--exercise acceptor --seed 7 --allow-weak-isolation";

/** Commands in one list depend on each other. Add to these lists, but do not change a line: it names a recording. */
const chains: readonly (readonly Command[])[] = [
  [
    [
      `grade class ${graded} --roster class.csv --course course.yaml --format json --out report.json`,
      "report.json",
    ],
    ["grade --from report.json --format json --compare report.json", "json"],
    ...["csv", "excel", "canvas", "moodle"].map((format): Command => [
      `grade --from report.json --format ${format}`,
      "csv",
    ]),
    [`grade --single class/Bela_Sen ${graded} --format json --out one.json`, "one.json"],
    ["grade --from one.json --course course.yaml --compare one.json --format json", "json"],
    ...["gradescope", "exercism", "classroom50"].map((format): Command => [
      `grade --from one.json --format ${format}`,
      "json",
    ]),
    ["grade missing"],
    ["grade class --format unknown"],
    [`grade odd-class ${graded} --format json`, "json"],
    [
      "semester grade hw1 --folder semester --seed 7 --allow-weak-isolation",
      "semester/grades/hw1/grades.json",
      "semester/grades/hw1/canvas.csv",
    ],
    ["semester total --folder semester", "semester/grades/total.csv"],
    ["semester total --folder missing"],
    ["check class/Asha_Rao/acceptor.ts"],
    ["check class/Bela_Sen/acceptor.ts"],
    ["check missing/acceptor.ts"],
    ["forget semester"],
    [`grade class ${graded} --shard 0/2 --format json --out shard-0.json`, "shard-0.json"],
    ["grade --from shard-0.json"],
  ],
  [
    ["run notebook.ipynb --out ran", "ran/notebook.ipynb"],
    ["run failing.ipynb"],
    ["run missing.ipynb"],
    ["run class.csv"],
    ["run notebook.ipynb --kernel missing"],
    ["kernel install --prefix jupyter", "jupyter/share/jupyter/kernels/paxoslab/kernel.json"],
    ["new protocol mine --javascript"],
    ["new protocol mine --javascript --typescript"],
    ["work open class.csv --work opened"],
    ["work open partly.json --work opened"],
    ["grade project-class --exercise kv-server --seed 7 --allow-weak-isolation --format json", "json"],
    ["run failing.ipynb --allow-errors"],
    ["run failing.ipynb --no-execute --html --out unrun"],
    ["exam --papers 1 --questions chosen --seed 7"],
    ["exam --papers 1 --questions chosen --seed 8"],
    ["exam --papers 0"],
  ],
  [
    ["verify counter.js --json", "json"],
    ["verify broken.js --json --save counterexample.json", "json", "counterexample.json"],
    ["verify broken.js --replay counterexample.json --json", "json"],
    ["verify counter.js --replay counterexample.json --json", "json"],
    ["verify counter.js --max-states 3 --save-search counter.search --json", "json"],
    ["verify counter.js --resume counter.search --json", "json"],
    ["verify counter.js --walk 20 --seed 1 --threads 1 --json", "json"],
    ["verify counter.js --runs 1 --seed 1 --json", "json"],
    ["verify counter.js --random 3 --seed 1 --json", "json"],
    ["verify broken.js --random 20 --seed 1 --json", "json"],
    [
      "verify project-class/Asha_Rao/kv-server.ts --rounds 20000 --seed 1 --json --save schedule.json",
      "json",
      "schedule.json",
    ],
    ["verify project-class/Asha_Rao/kv-server.ts --replay schedule.json --json", "json"],
    ["verify vacuous.js --json", "json"],
    ["verify throws.js"],
    ["verify missing.js"],
    ["verify single-decree --ballots 1 --proposers 1 --json", "json"],
    ["verify single-decree --ballots 1 --proposers 1 --exact --json", "json"],
    ["verify duel --json", "json"],
    ["verify message-set-paxos --ballots 1 --json", "json"],
    ["verify message-set-paxos --replay counterexample.json"],
    ["verify message-set-paxos --explore page.html"],
    [
      "experiment dice.js --seeds 4 --no-cache --jobs 1 --format json --out experiment.json",
      "experiment.json",
    ],
    ["experiment dice.js --seeds 4 --no-cache --jobs 1 --format csv", "csv"],
    [
      "experiment dice.js --seeds 4 --no-cache --jobs 1 --shard 0/1 --format json --out shard.json",
      "shard.json",
    ],
    ["experiment merge shard.json --format csv --units", "csv"],
    ["experiment missing.js"],
    ["history good.edn"],
    ["history stale.edn"],
    ["history good.edn --initial 0"],
    ["history good.edn --unknown-initial"],
    ["history class.csv"],
    [
      "cluster run --nodes 3 --for 1s --clients 2 --rate 20 --nemesis none --history history.jsonl",
      "history.jsonl",
    ],
    ["cluster run missing.js"],
  ],
];

export async function observeCommands(place: Place): Promise<Observations> {
  const observed = chains.map(async (chain) => {
    const found: (readonly [string, Observation])[] = [];
    for (const command of chain) found.push(...(await observe(place, command)));
    return found;
  });
  return Object.fromEntries((await Promise.all(observed)).flat());
}

async function observe(
  place: Place,
  [line, ...outputs]: Command,
): Promise<readonly (readonly [string, Observation])[]> {
  const { status, stdout, stderr } = await run(place, line);
  // An earlier release may lack the command or one of its flags.
  if (/unknown (?:command|option)/.test(stderr)) return [];
  const written = outputs.map((output): readonly [string, Observation] => {
    if (!output.includes(".")) return [line, { status, fields: fieldsOf(output, stdout) }];
    return [
      `file ${output}`,
      { status, fields: fieldsOf(output, readFileSync(join(place.folder, output), "utf8")) },
    ];
  });
  return [[line, { status }], ...written];
}

function fieldsOf(format: string, text: string): Record<string, string> {
  if (format.endsWith("csv")) return fieldsOfCsv(text);
  if (!format.endsWith("jsonl")) return fieldsOfJson(JSON.parse(text));
  // A history depends on real time, except for its header and the calls that open the accounts.
  const [header, ...calls] = text
    .trim()
    .split("\n")
    .map((one) => JSON.parse(one));
  return fieldsOfJson({
    header,
    call: calls.find(({ operation, result }) => operation.kind === "open" && result === "ok"),
  });
}

/** The variables that Classroom 50's runner sets. */
const classroom = Object.fromEntries(
  ["CLASSROOM", "ASSIGNMENT", "USERNAME", "SUBMISSION_TAG", "COMMIT_URL", "RELEASE_URL", "SUBMITTED_AT"].map(
    (name) => [name, "x"],
  ),
);

export const optionsIn = (folder: string) => ({
  cwd: folder,
  env: {
    ...process.env,
    ...classroom,
    PAXOSLAB_WORK: join(folder, "work"),
    PAXOSLAB_KERNEL_HISTORY: "off",
    PAXOSLAB_KERNEL_TYPES: "warn",
  },
});

export const run = async (
  { program, folder }: Place,
  line: string,
): Promise<{ status: number | string; stdout: string; stderr: string }> =>
  new Promise((resolve) => {
    execFile(process.execPath, [program, ...line.split(" ")], optionsIn(folder), (error, stdout, stderr) =>
      resolve({ status: error === null ? 0 : (error.code ?? error.signal!), stdout, stderr }),
    );
  });
