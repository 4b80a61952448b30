import { execFileSync, spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "../../dev/places.ts";
import { subjectNamed } from "../../src/tools/verify/index.ts";
import { explore } from "../../src/engine/check/index.ts";
import { families } from "../../src/protocols/models.ts";
import { plantedBugs } from "../../test/engine/mutants/own-protocols/bank.ts";
import { brokenModels, correctModels, largeModels } from "../../test/engine/mutants/plain/models.ts";
import { formatSeconds } from "../measure.ts";
import { buildRelease } from "../release.ts";
import { allOrFirst, sized } from "../size.ts";
import { unseenModels } from "./unseen.ts";

const maxSeconds = { before: sized(120, 1), after: 120, spin: 60 };

interface Verdict {
  readonly kind: string;
  readonly search: string;
  readonly states: number;
  readonly steps?: number;
  readonly seconds: number;
}

/** The time that `verify` takes to reach a verdict on one thread, beside an earlier release and beside Spin. */
export async function verdicts(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "paxoslab-verdicts-"));
  try {
    const earlier = buildRelease(join(folder, "release"));
    const builtIn = families
      .map(({ name }) => name)
      .filter((name) => subjectNamed(name, {}).kind === "protocol");
    for (const name of allOrFirst([
      ...Object.keys({ ...unseenModels, ...correctModels, ...largeModels, ...brokenModels }),
      ...plantedBugs.map(({ bug }) => bug),
      ...builtIn,
    ])) {
      const [before, after] = [
        verdictOf(earlier, name, maxSeconds.before),
        verdictOf(root, name, maxSeconds.after),
      ];
      console.log(
        `${name}\n  before: ${describe(before)}\n  after:  ${describe(after)}, ${speedup(before, after)}`,
      );
    }
    await besideSpin(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function verdictOf(checkout: string, name: string, seconds: number): Verdict {
  const args = [join(import.meta.dirname, "one.ts"), checkout, name, String(seconds)];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" })) as Verdict;
}

const describe = ({ kind, search, states, steps, seconds }: Verdict): string =>
  `${kind}${steps === undefined ? "" : ` in ${steps} steps`}, ${states.toLocaleString("en")} ${search} states, ${formatSeconds(seconds)}`;

const speedup = (peer: Verdict, ours: Verdict): string =>
  `${peer.kind === "bound reached" ? "more than " : ""}${(peer.seconds / ours.seconds).toFixed(1)} times as fast`;

async function besideSpin(folder: string): Promise<void> {
  if (spawnSync("spin", ["-V"]).error !== undefined) {
    console.log("The comparison with Spin needs `spin` and `gcc`: on Debian, `apt-get install spin gcc`.");
    return;
  }
  const { states } = explore({ ...(await correctModels["Paxos, a crash"]()), deadMessages: "kept" });
  const small = bySpin(folder, 2);
  if (small.states !== states)
    throw new Error(`With two ballots, Spin counts ${small.states} states instead of ${states}.`);
  const name = "Paxos, three ballots, a crash";
  const [spin, ours] = [
    bySpin(folder, 3, sized(maxSeconds.spin, 5)),
    verdictOf(root, name, maxSeconds.after),
  ];
  console.log(`${name}\n  Spin:   ${describe(spin)}\n  after:  ${describe(ours)}, ${speedup(spin, ours)}`);
}

/** Partial-order reduction is on by default. The time to generate and compile the verifier does not count. */
function bySpin(cwd: string, ballots: number, timeout = maxSeconds.spin): Verdict {
  execFileSync("spin", [`-DBALLOTS=${ballots}`, "-a", join(import.meta.dirname, "paxos.pml")], { cwd });
  execFileSync("gcc", ["-O2", "-DSAFETY", "-DMEMLIM=8000", "-o", "pan", "pan.c"], { cwd });
  const start = performance.now();
  // A timeout closes pipes before the verifier has printed its summary.
  const log = openSync(join(cwd, "log"), "w");
  spawnSync(join(cwd, "pan"), ["-w26"], {
    cwd,
    stdio: ["ignore", log, "inherit"],
    timeout: 1_000 * timeout,
    killSignal: "SIGINT",
  });
  const seconds = (performance.now() - start) / 1_000;
  closeSync(log);
  const stdout = readFileSync(join(cwd, "log"), "utf8");
  if (!stdout.includes("errors: 0") || !stdout.includes("+ Partial Order Reduction"))
    throw new Error(`Spin failed:\n${stdout}`);
  const kind = stdout.includes("Search not completed") ? "bound reached" : "held";
  return { kind, search: "exact", states: Number(/(\S+) states, stored/u.exec(stdout)![1]), seconds };
}
