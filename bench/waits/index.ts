import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "../../dev/places.ts";
import { formatSeconds, median } from "../measure.ts";
import { buildRelease, release } from "../release.ts";
import { sized } from "../size.ts";
import { coldCheck, examPapers, inLearn, inNotebook, inVitest, type Wait } from "./judging.ts";
import { playerStep } from "./player.ts";

interface Row {
  readonly name: string;
  readonly aim: number;
  readonly rounds: number;
  readonly wait: Wait;
  /** What the earlier release is replaced with. */
  readonly peer?: Wait;
}

const rows: readonly Row[] = [
  ...sized(["acceptor", "proposer"], ["acceptor"]).flatMap((slug) => [
    { name: `learn ${slug}`, aim: 0.4, rounds: 5, wait: inLearn(slug) },
    { name: `notebook ${slug}`, aim: 0.4, rounds: 5, wait: inNotebook(slug) },
    { name: `cold ${slug}`, aim: 0.8, rounds: 7, wait: coldCheck(slug) },
  ]),
  {
    name: "learn beside vitest --watch",
    aim: 1,
    rounds: 5,
    wait: inLearn("acceptor"),
    peer: inVitest("acceptor"),
  },
  ...sized(["paxos-server", "replicated-store"], []).map((slug) => ({
    name: `project ${slug}`,
    aim: 0.65,
    rounds: 3,
    wait: coldCheck(slug),
  })),
  { name: "player step", aim: 0.55, rounds: 5, wait: playerStep },
  { name: "exam papers", aim: 0.5, rounds: 3, wait: examPapers(sized(20, 1)) },
];

/** What a learner waits for, in turns with an earlier release. BENCH_ONLY selects rows by a regular expression. */
export async function waits(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "paxoslab-waits-"));
  try {
    const earlier = buildRelease(join(folder, "release"));
    const wanted = new RegExp(process.env["BENCH_ONLY"] ?? "");
    for (const { name, aim, rounds, wait, peer } of rows.filter((row) => wanted.test(row.name))) {
      const scratch = (): string => mkdtempSync(join(folder, "work-"));
      await using other = await (peer ? peer(root, scratch()) : wait(earlier, scratch()));
      await using own = await wait(root, scratch());
      const [others, owns]: [number[], number[]] = [[], []];
      for (let round = 0; round < sized(rounds, 1); round++) {
        others.push(await other.seconds());
        owns.push(await own.seconds());
      }
      const [before, after] = [median(others), median(owns)];
      console.log(
        `${name}: ${formatSeconds(after)} against ${formatSeconds(before)} for ${peer ? "the peer" : release}, ` +
          `a ratio of ${(after / before).toFixed(2)} (aim: ${aim})`,
      );
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}
