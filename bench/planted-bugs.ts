import { explorer, Walks } from "../src/engine/check/index.ts";
import type { AnyModel } from "../src/tools/verify/index.ts";
import { plantedBugs } from "../test/engine/mutants/own-protocols/bank.ts";
import { formatSeconds, median, once } from "./measure.ts";
import { allOrFirst, sized } from "./size.ts";

const seeds = sized(20, 1);
/** The most batches of walks for one seed. */
const mostBatches = 10;
const searched = { states: 1_000_000 };

/** Planted bugs in protocols as their authors would bring them: found by a search or by random walks, and how fast. */
export function plantedBugTable(): void {
  const rows = allOrFirst(plantedBugs).map(({ protocol, bug, model }) => {
    const search = bySearch(model);
    const walks = Array.from({ length: seeds }, (_, nth) => byWalks(model, 1_000 * (nth + 1)));
    const found = walks.filter(({ steps }) => steps !== null);
    const times = found.map(({ seconds }) => seconds);
    const middle = found.length === 0 ? Infinity : median(times);
    const walkFirst = search.steps === null || middle < search.seconds;
    return {
      protocol,
      bug,
      "by search": search.steps === null ? "not found" : formatSeconds(search.seconds),
      "by walks": found.length === 0 ? "not found" : formatSeconds(middle),
      slowest: found.length === 0 ? "" : formatSeconds(Math.max(...times)),
      seeds: `${found.length} of ${seeds}`,
      steps: `${search.steps ?? "–"} / ${found.length === 0 ? "–" : median(found.map(({ steps }) => steps!))}`,
      first: found.length === 0 && search.steps === null ? "nobody" : walkFirst ? "walks" : "search",
    };
  });
  console.table(rows);
  console.log(
    `Searches end at ${searched.states.toLocaleString("en")} states. Steps: of the run found by search / by walks.`,
  );
}

interface Found {
  readonly seconds: number;
  /** The length of the run; null if nothing was found. */
  readonly steps: number | null;
}

function bySearch(model: AnyModel): Found {
  const search = explorer(model, searched);
  const seconds = once(() => {
    while (search.advance(10_000));
  });
  return { seconds, steps: search.report().violation?.script.length ?? null };
}

function byWalks(model: AnyModel, seed: number): Found {
  let steps: number | null = null;
  const seconds = once(() => {
    for (let nth = 0; nth < mostBatches && steps === null; nth++) {
      const walks = new Walks(model, seed + nth);
      while (walks.advance(100));
      steps = walks.report().violation?.script.length ?? null;
    }
  });
  return { seconds, steps };
}
