import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseNotebook } from "../../src/kernel/ipynb/index.ts";
import { program } from "../../test/support/program.ts";
import { SiteVisit } from "../../test/site/e2e/site-visit.ts";
import { formatSeconds, median } from "../measure.ts";
import { sized } from "../size.ts";

const rounds = sized(5, 1);
/** When the second cell of a visit is run, after the first. */
const startsAfterMs = 1_000;
/** The browser reaches at least this part of the speed in Node. */
const goal = 0.7;

/** What takes about a second: the modules that it needs, and an expression. */
const works = {
  "1,000 simulated duels": [
    `import { bmcDuel } from "paxoslab/lessons"; import { retryWithDoublingDelay, withRandomDelays } from "paxoslab/scenarios";`,
    `Array.from({ length: 1_000 }, (_, index) => bmcDuel.run({ trace: "off", seed: index + 1, proposers: 3, strategy: withRandomDelays(retryWithDoublingDelay(2_000, 15_000)), jitter: 0.2, untilTime: 1_000_000 }).summary)`,
  ],
  "a search of 370,000 states": [
    `import { separateRoles } from "paxoslab/lessons"; import { verify } from "paxoslab/verify";`,
    `verify(separateRoles({ acceptors: 3, proposers: 2, nacks: "unsaid", ballots: 3, crashes: 1 }), { walks: "off", exact: true })`,
  ],
} as const;

/** A cell that prints how long the work takes, in milliseconds for each round. */
const measured = ([imports, work]: readonly [string, string]): string => `${imports}
{
  const times: number[] = [];
  for (let round = 0; round < ${rounds}; round++) {
    const start = performance.now();
    await ${work};
    times.push(Math.round(performance.now() - start));
  }
  console.log("times " + times.join(" "));
}`;

/** The speed of the same cells on the static site, and in the kernel, which runs in Node. */
export async function cells(): Promise<void> {
  const visit = await SiteVisit.begin();
  try {
    for (const [name, work] of Object.entries(works)) {
      visit.visitor = await visit.browser.newContext();
      const lesson = await visit.openLesson("02-single-decree");
      const unfolded = lesson.page.locator(".code-cell:has(.cm-content)").first();
      const id = (await unfolded.getAttribute("data-cell"))!;
      // After the first result, the page begins to load types, and all files for use without a network.
      await lesson.type(id, "1 + 1");
      await lesson.run(id);
      await sleep(startsAfterMs);
      await lesson.type(id, measured(work));
      await lesson.run(id);
      const first = timesIn(await lesson.output(id).textContent());
      await lesson.isSaved();
      await lesson.page.evaluate(async () => navigator.serviceWorker.ready);
      // A new worker, which has to compile the same code again.
      await lesson.page.reload();
      await lesson.kernelIs("idle");
      await lesson.run(id);
      const later = timesIn(await lesson.output(id).textContent());
      const browser = median(later);
      const slower = (sum(first) / sum(later)).toFixed(2);
      console.log(`${name}: ${slower} times as long in the first seconds of a first visit as later`);
      const node = median(timesIn(inKernel(visit.folder, measured(work))));
      const ratio = node / browser;
      console.log(
        `${name}: ${formatSeconds(browser)} in the browser, ${formatSeconds(node)} in Node: ` +
          `${ratio.toFixed(2)} of its speed ${ratio >= goal ? `(aim: ${goal})` : `(below the aim of ${goal})`}`,
      );
    }
  } finally {
    await visit.end();
  }
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);

/** In seconds. */
export function timesIn(output: string | null): readonly number[] {
  const times = /times ([\d ]+)/.exec(output ?? "")?.[1];
  if (times === undefined) throw new Error(`A cell has shown no times, but: ${output}`);
  return times
    .trim()
    .split(" ")
    .map((ms) => Number(ms) / 1000);
}

export function inKernel(folder: string, source: string): string {
  const file = join(folder, "work.ipynb");
  const cell = { cell_type: "code", id: "work", metadata: {}, execution_count: null, outputs: [], source };
  writeFileSync(file, JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells: [cell] }));
  execFileSync(process.execPath, [program, "run", file, "--in-place"], { stdio: "pipe" });
  return JSON.stringify(parseNotebook(readFileSync(file, "utf8"), file).cells);
}
