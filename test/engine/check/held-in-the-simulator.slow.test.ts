// The search and its reference semantics can share an omission, so this compares the search with the simulator.
import { expect, test } from "vitest";
import { describeBounds } from "../../../src/tools/verify/effort.ts";
import { asStorms, refereeOf } from "../../../src/tools/verify/index.ts";
import { explore, initialOutcome, isWithin, type Model } from "../../../src/engine/check/index.ts";
import { drawStorm, runStorm, type Trace } from "../../../src/engine/sim/index.ts";
import { dataKey, type Effect, type Property } from "../../../src/protocols/core/index.ts";
import { moreExamples } from "../../support/always.ts";
import { dice, seededModel, type Numbers } from "./reduced/seeded-model.ts";

/** Remembers the first four effects of two kinds, in order. It ignores inputs: see "Crashes" in docs/checker.md. */
function historyOf(seed: number, violation: (history: string) => string | null): Property<Numbers, string> {
  const { pick } = dice(seed, "history");
  const kind = () => pick<Effect<Numbers>["kind"]>("send", "persist", "decide", "set-timer");
  const watches = [kind(), kind()];
  return {
    name: "history",
    initial: "",
    watches,
    observe: (history, node, event) =>
      watches.some((watched) => watched === event.kind) && history.split("\n").length <= 4
        ? `${history}${node} ${dataKey(event)}\n`
        : history,
    violation,
  };
}

/** Every history that the search reaches; null if the model is too large. */
function historiesOf(model: Model<Numbers>, seed: number): ReadonlySet<string> | null {
  const histories = new Set([""]);
  const collect = historyOf(seed, (history) => {
    histories.add(history);
    return null;
  });
  const limits = { states: 3_000, depth: 60, surroundings: "not watched" } as const;
  return explore({ ...model, properties: [collect] }, limits).ended === "exhausted" ? histories : null;
}

/** Whether some node crashes before the last one has started. */
function hasStartCrash({ events, names }: Trace<Numbers>): boolean {
  const kinds = events.map(({ kind }) => kind).filter((kind) => kind === "start" || kind === "crash");
  return kinds.slice(0, names.length).includes("crash");
}

/** With ordered requests, the search's bounds exclude such a run. */
const losesRequest = ({ events }: Trace<Numbers>): boolean =>
  events.some(({ kind }, index) => kind === "request" && events[index + 1]?.kind === "crash");

const models = 100 * Number(process.env[moreExamples] ?? 1);

test("random runs show properties no history that the search has missed", { timeout: 3_000 * models }, () => {
  let [compared, withStartCrash] = [0, 0];
  for (let seed = 1; compared < models; seed++) {
    const drawn = seededModel(seed);
    const model: Model<Numbers> = { ...drawn, timers: drawn.timers === "off" ? "off" : "any moment" };
    const histories = isWithin(model, initialOutcome(model).state) ? historiesOf(model, seed) : null;
    if (histories === null) continue;
    const properties = [historyOf(seed, (history) => (histories.has(history) ? null : history))];
    const system = { protocol: model.protocol, properties, referee: () => refereeOf(model), untilSteps: 40 };
    const profile = { ...asStorms(model), strikesAmong: 2 };
    const runs = Array.from({ length: 20 }, (_, storm) => runStorm(system, drawStorm(profile, storm)));
    const mayLoseRequests = !describeBounds(model).includes("no request is lost in a crash");
    expect(
      runs
        .filter(({ trace }) => mayLoseRequests || !losesRequest(trace))
        .flatMap(({ violation }) => violation ?? []),
      `seededModel(${seed})`,
    ).toEqual([]);
    compared++;
    if (runs.some(({ trace }) => hasStartCrash(trace))) withStartCrash++;
  }
  expect(withStartCrash).toBeGreaterThan(models / 20);
});
