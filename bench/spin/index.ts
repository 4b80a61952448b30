import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { modelNamed, registerPaxos } from "../../src/tools/verify/index.ts";
import { formatCount, formatSeconds } from "../measure.ts";
import { sized } from "../size.ts";
import { searchWith } from "../threads.ts";

/** The searches take turns, so that all meet the same load of the machine. */
const rounds = sized(5, 1);

interface Search {
  readonly states: number;
  readonly transitions: number;
  readonly seconds: number;
}

/**
 * The model checker beside Spin, on one and on two cores: the register on Paxos with three clients, which must be linearizable. Both
 * count the same states and transitions. Spin's verifier is compiled C; the time to generate and compile it does not count.
 */
export async function spin(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "paxoslab-spin-"));
  try {
    if (spawnSync("spin", ["-V"]).error !== undefined) {
      console.log("Needs `spin` and `gcc`: on Debian, `apt-get install spin gcc`.");
      return;
    }
    execFileSync("spin", ["-a", join(import.meta.dirname, "register-paxos.pml")], { cwd: folder });
    const searches: Readonly<Record<string, () => Search | Promise<Search>>> = {
      "Spin, one core": bySpin(folder, 1),
      "this checker, one core": async () => byEngine(1),
      "Spin, two cores": bySpin(folder, 2),
      "this checker, two cores": async () => byEngine(2),
    };
    const found = new Map<string, Search>();
    for (let round = 0; round < rounds; round++) {
      for (const [name, search] of Object.entries(searches)) {
        const { seconds, ...counts } = await search();
        found.set(name, { ...counts, seconds: Math.min(seconds, found.get(name)?.seconds ?? Infinity) });
      }
    }
    console.table(
      [...found].map(([name, { states, transitions, seconds }]) => ({
        name,
        states,
        transitions,
        "shortest time": formatSeconds(seconds),
        "states/s": formatCount(states / seconds),
      })),
    );
    if (new Set([...found.values()].map(({ states }) => states)).size > 1)
      throw new Error("The two models have different states.");
    const speed = (one: string, other: string): string =>
      (found.get(other)!.seconds / found.get(one)!.seconds).toFixed(2);
    console.log(
      `On one core, this checker is ${speed("this checker, one core", "Spin, one core")} times as fast as Spin;`,
    );
    console.log(`on two cores, ${speed("this checker, two cores", "Spin, two cores")} times.`);
    console.log(
      `Two cores are ${speed("this checker, two cores", "this checker, one core")} times as fast as one,`,
    );
    console.log(`and with Spin ${speed("Spin, two cores", "Spin, one core")} times.`);
    await eightMillion();
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** What the second core brings to a long search: the same register with four servers. */
async function eightMillion(): Promise<void> {
  const model = modelNamed("register-paxos", { clients: 3, nodes: 4 });
  const shortest = [Infinity, Infinity];
  for (let round = 0; round < sized(3, 1); round++) {
    for (const threads of [1, 2]) {
      const { seconds } = await searchWith(model, threads, { states: 8_000_000 });
      shortest[threads - 1] = Math.min(seconds, shortest[threads - 1]!);
    }
  }
  const [one, two] = shortest as [number, number];
  console.log(
    `8 million states take ${formatSeconds(one)} on one core; two are ${(one / two).toFixed(2)} times as fast.`,
  );
}

/** Compiles the verifier that Spin has generated. */
function bySpin(folder: string, cores: 1 | 2): () => Search {
  const verifier = join(folder, `pan${cores}`);
  // No cycles are looked for, and no steps left out: every state is visited, as here.
  const flags = ["-O2", "-DSAFETY", "-DNOREDUCE", ...(cores === 2 ? ["-DNCORE=2", "-DMEMLIM=2000"] : [])];
  execFileSync("gcc", [...flags, "-o", verifier, "pan.c"], { cwd: folder });
  return () => {
    const start = performance.now();
    const output = execFileSync(verifier, ["-m10000", "-w22"], { encoding: "utf8", cwd: folder });
    const seconds = (performance.now() - start) / 1_000;
    const number = (pattern: RegExp): number => Number(pattern.exec(output)![1]);
    if (number(/errors: (\d+)/u) > 0) throw new Error("Spin finds an error in its model.");
    return { states: number(/(\d+) states, stored/u), transitions: number(/(\d+) transitions/u), seconds };
  };
}

async function byEngine(threads: number): Promise<Search> {
  const { report, seconds } = await searchWith(registerPaxos(3), threads);
  return { states: report.states, transitions: report.generated, seconds };
}
