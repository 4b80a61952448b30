// Compares the reduced search with a plain search of the reference semantics.
import assert from "node:assert/strict";
import { explore, initialOutcome, type Model, type SystemState } from "../../../../src/engine/check/index.ts";
import { guarded } from "../../../../src/engine/check/guards.ts";
import { CloudSearch } from "../../../../src/engine/check/reduced/cloud-search.ts";
import { CloudSpace } from "../../../../src/engine/check/reduced/cloud-space.ts";
import { crashesOf, Inconclusive } from "../../../../src/engine/check/reduced/clouds.ts";
import { withInferredFilters } from "../../../../src/engine/check/reduced/inferred-filters.ts";
import { ReducedSearch } from "../../../../src/engine/check/reduced/reduced-search.ts";
import { isWithin, successors } from "../../../../src/engine/check/reference/actions.ts";
import { dataKey, sameData, type ProtocolTypes, type Script } from "../../../../src/protocols/core/index.ts";
import { naiveExplorer } from "../naive.ts";
import { dice, seededModel, seededProperty, type Numbers } from "./seeded-model.ts";

/** The report of the reduced search alone, or why it gave up. The short turns make it pause in many places. */
export function reduce<V extends ProtocolTypes>(model: Model<V>, maxStates = Infinity, turn = 300) {
  const search = new ReducedSearch(model, maxStates);
  try {
    while (search.advance(turn));
    return search.report();
  } catch (error) {
    if (error instanceof Inconclusive) return error.message;
    throw error;
  }
}

/** The last outcome of a run, every step of which the reference must allow. */
export function replayStrictly<V extends ProtocolTypes>(model: Model<V>, script: Script<V>) {
  return script.reduce(({ state }, wanted) => {
    const step = successors(model, state).find(({ action }) => sameData(action, wanted));
    assert(step && isWithin(model, step.outcome.state), `${dataKey(wanted)} is not enabled`);
    return step.outcome;
  }, initialOutcome(model));
}

function reference(model: Model<Numbers>, states: number) {
  const search = naiveExplorer(model, { states, depth: 40 });
  while (search.advance(1_000));
  return search.report();
}

/** The reachable combinations of nodes and memories. Searches that agree on them agree on every invariant and property. */
function reachedByReference(model: Model<Numbers>, maxStates: number) {
  const reached = new Map<string, SystemState<Numbers>["nodes"]>();
  const state = ({ nodes, memories }: SystemState<Numbers>) => {
    reached.set(dataKey(memories) + nodes.map((node) => dataKey(node)).join(""), nodes);
    return false;
  };
  const { ended } = reference({ ...model, sometimes: [{ name: "never", state }] }, maxStates);
  return { reached, isComplete: ended === "exhausted" };
}

function reachedByClouds(model: Model<Numbers>, maxStates: number) {
  const space = new CloudSpace(model);
  const search = new CloudSearch(space);
  const { done } = search
    .run(function* () {
      if (search.expanded.all.length > maxStates) yield;
    })
    .next();
  if (done !== true) return null;
  const { hosts, monitors } = space.tables;
  const views = space.graph.vertices.map(({ host }) => dataKey(hosts.view(host)));
  const reached = new Set<string>();
  for (const { clouds, monitor } of search.expanded.all) {
    // Many members of a cloud have the same view. Keeping the one with the fewest crashes keeps the product small.
    const choices = clouds.map(({ members }) => {
      const fewest = new Map<string, number>();
      for (const member of members) {
        const view = views[space.clouds.vertexOf(member).id]!;
        fewest.set(view, Math.min(crashesOf(member), fewest.get(view) ?? Infinity));
      }
      return fewest;
    });
    const extend = (node: number, key: string, left: number): void => {
      if (left < 0) return;
      if (node === clouds.length) reached.add(key);
      for (const [view, crashes] of choices[node] ?? []) extend(node + 1, key + view, left - crashes);
    };
    extend(0, dataKey(monitors.memories(monitor)), space.clouds.maxCrashes);
  }
  return reached;
}

/** Adds things to find, most of which a message set allows and the model's own network may not. */
function withQuestions(
  seed: number,
  model: Model<Numbers>,
  reached: readonly SystemState<Numbers>["nodes"][],
): Model<Numbers> {
  const { pick, below, chance } = dice(seed, "questions");
  const [bad, good, node, kind] = [
    pick(...reached),
    pick(...reached),
    below(2),
    pick("message", "decide", "timer"),
  ];
  const property = model.properties![0]!;
  return {
    ...model,
    ...pick<Partial<Model<Numbers>>>(
      { invariants: [{ name: "one combination", holds: ({ nodes }) => !sameData(nodes, bad) }] },
      { invariants: [{ name: "one node is up", holds: ({ nodes }) => nodes.some(({ isUp }) => isUp) }] },
      { properties: [{ ...property, violation: (memory) => (memory === 2 ? "it is 2" : null) }] },
      {
        properties: [
          {
            ...property,
            needs: {
              name: "late decision",
              isMet: (memory, _, event) => memory === 1 && event.kind === "decide",
            },
          },
        ],
      },
      { stepInvariants: [{ name: "no jump", holds: (before, after) => before !== 1 || after !== 3 }] },
    ),
    ...(chance(60) && {
      sometimes: [
        { name: "a state", state: ({ nodes }) => sameData(nodes, good) },
        { name: "an event", event: (at, event) => at === node && event.kind === kind },
      ],
    }),
  };
}

function assertWitness(
  model: Model<Numbers>,
  sometimes: NonNullable<typeof model.sometimes>[number],
  witness: Script<Numbers>,
) {
  const { state, seen } = replayStrictly(model, witness);
  assert(
    "state" in sometimes
      ? sometimes.state(state)
      : seen.some(({ node, event }) => sometimes.event(node, event)),
  );
}

function compareVerdicts(model: Model<Numbers>, maxStates: number) {
  const expected = reference(model, maxStates);
  const isComplete = expected.ended === "exhausted";
  const found = reduce(model);
  const exact = explore(model, { states: 4 * maxStates, depth: 40 });
  if (isComplete || expected.violation !== null)
    assert.equal(exact.violation?.script.length, expected.violation?.script.length);
  if (isComplete)
    assert.deepEqual(
      exact.sometimes.map(({ witness }) => witness?.length),
      expected.sometimes.map(({ witness }) => witness?.length),
    );
  if (typeof found === "string") {
    if (model.network?.kind !== "set" || model.timers === "when quiet")
      return "verdict left to the exact search";
    // On a message set every run replays. But testing whether a message is dead may show a property an event that no run has.
    assert.match(found, /exercise a property/);
    return "coverage unconfirmed on a message set";
  }
  for (const [index, sometimes] of (model.sometimes ?? []).entries()) {
    const { witness } = found.sometimes[index]!;
    if (witness === null)
      assert(found.violation !== null || expected.sometimes[index]!.witness === null, "a witness was missed");
    else assertWitness(model, sometimes, witness);
  }
  if (found.violation !== null) {
    assert.equal(replayStrictly(model, found.violation.script).broken?.property, found.violation.property);
    return "violated, and replayed by the reference";
  }
  assert.equal(expected.violation ?? exact.violation, null, "a violation was missed");
  // The reference reports no gaps. The exact search words them differently if no step is possible, and its analysis invents messages.
  const aboutUse = (gaps: readonly string[]) => gaps.filter((gap) => !gap.startsWith("No message"));
  if (exact.ended === "exhausted" && exact.states > 1)
    assert.deepEqual(aboutUse(found.gaps), aboutUse(exact.gaps));
  return isComplete ? "held in both" : "held, with the reference unfinished";
}

function compareSeed(seed: number, maxStates: number): readonly string[] {
  const model = seededModel(seed);
  if (!isWithin(model, initialOutcome(model).state)) return ["invalid start"];
  const found = reachedByClouds(model, maxStates);
  if (found === null) return ["too large"];
  const timers = model.timers === "off" ? "off" : "any moment";
  const { reached, isComplete } = reachedByReference(
    { ...model, network: { kind: "set" }, timers },
    maxStates,
  );
  for (const key of reached.keys()) assert(found.has(key), `${key} was missed`);
  if (isComplete) assert.equal(found.size, reached.size, "unreachable states were found");
  return [
    isComplete ? "equal states" : "states included",
    compareVerdicts(withQuestions(seed, model, [...reached.values()]), maxStates),
  ];
}

/** Throws at the first difference, and otherwise counts how the comparisons ended. */
export function compareSeeds(first: number, last: number, maxStates: number) {
  const counts: Record<string, number> = {};
  for (let seed = first; seed <= last; seed++) {
    try {
      for (const ending of compareSeed(seed, maxStates)) counts[ending] = (counts[ending] ?? 0) + 1;
    } catch (cause) {
      throw new Error(`The searches differ in compareSeeds(${seed}, ${seed}, ${maxStates}).`, { cause });
    }
  }
  return counts;
}

/** Throws at the first difference. Returns the number of models on which the reference finished, with the same states. */
export function compareInferredFilters(first: number, last: number, maxStates: number): number {
  let equal = 0;
  for (let seed = first; seed <= last; seed++) {
    const model: Model<Numbers> = {
      ...seededModel(seed),
      properties: [seededProperty(seed)],
      network: { kind: "set" },
      timers: "any moment",
    };
    if (!isWithin(model, initialOutcome(model).state)) continue;
    const filtered = withInferredFilters(model);
    assert.notEqual(filtered, model);
    const found = reachedByClouds(guarded(filtered), maxStates);
    if (found === null) continue;
    const { reached, isComplete } = reachedByReference(model, maxStates);
    for (const key of reached.keys()) assert(found.has(key), `seed ${seed}: ${key} was missed`);
    if (!isComplete) continue;
    assert.equal(found.size, reached.size, `seed ${seed}: unreachable states were found`);
    equal++;
  }
  return equal;
}
