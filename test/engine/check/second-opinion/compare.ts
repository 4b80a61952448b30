// Judges `verify` by a naive search that knows which object each value is, and by the simulator.
import { asStorms, refereeOf, verify } from "../../../../src/tools/verify/index.ts";
import {
  explore,
  initialOutcome,
  isWithin,
  ModelFault,
  StepFault,
  successors,
  type Model,
  type Outcome,
} from "../../../../src/engine/check/index.ts";
import { drawStorm, runStorm } from "../../../../src/engine/sim/index.ts";
import {
  copyOf,
  isStartCrash,
  runOutcome,
  sameData,
  type Context,
  type SystemState,
} from "../../../../src/protocols/core/index.ts";
import { boxedModel, comparesByIdentity, constants, type Boxes } from "./boxed-model.ts";

const maxStates = 200;

/** Tells constants from equal objects, and an object that a node holds twice from two equal ones. */
const keyOf = (state: SystemState<Boxes>) =>
  JSON.stringify(state, (_, value) =>
    constants.includes(value)
      ? `constant ${value.n}`
      : value?.twin
        ? [value.box, value.box === value.twin]
        : value,
  );

/** Visits every state on the original data, and repeats every call on copies. */
function naiveSearch(original: Model<Boxes>): "differs" | "violated" | "held" | "too large" {
  let differs = false;
  const { protocol } = original;
  const model: Model<Boxes> = {
    ...original,
    protocol: {
      ...protocol,
      step(state, input, context) {
        const first = (...args: [typeof state, typeof input]) =>
          runOutcome(0, (choose) => protocol.step(...args, { ...context, choose } satisfies Context)).result;
        differs ||= !sameData(first(state, input), first(copyOf(state), copyOf(input)));
        return protocol.step(state, input, context);
      },
    },
  };
  const [property] = model.properties!;
  /** A search shows a monitor only the steps within the bounds. */
  const compareObservations = (before: unknown, { seen }: Outcome<Boxes>) =>
    seen.reduce((memory, { node, event }) => {
      const next = property!.observe(memory, node, event);
      differs ||= !sameData(next, property!.observe(copyOf(memory), node, copyOf(event)));
      return next;
    }, before);
  const queue = [initialOutcome(model)];
  compareObservations(property!.initial, queue[0]!);
  const seen = new Set<string>();
  for (const { state, broken } of queue) {
    if (differs || broken !== null) return differs ? "differs" : "violated";
    if (seen.size === seen.add(keyOf(state)).size) continue;
    if (seen.size > 5 * maxStates) return "too large";
    for (const { action, outcome } of successors(model, state)) {
      if (!isWithin(model, outcome.state)) continue;
      // A crash during a first start takes the run back to its beginning.
      if (!isStartCrash(action)) compareObservations(state.memories[0], outcome);
      queue.push(outcome);
    }
  }
  return differs ? "differs" : "held";
}

async function verdictOn(model: Model<Boxes>) {
  try {
    return (await verify(model, { states: 10_000, walks: "off", onProgress: () => undefined })).outcome.kind;
  } catch (error) {
    if (!(error instanceof StepFault || error instanceof ModelFault)) throw error;
    return /identity|does not reproduce/.test(error.message) ? "refused" : error.message;
  }
}

/** The simulator lets a monitor see the input of a step that crashes at once, so it takes whole steps here. */
function isViolatedInSimulator(model: Model<Boxes>): boolean {
  if (model.timers === "when quiet") return false;
  const system = {
    protocol: model.protocol,
    properties: model.properties!,
    referee: () => refereeOf(model),
    untilSteps: 40,
  };
  const profile = { ...asStorms(model), strikes: 0 };
  return [1, 2, 3, 4, 5].some((seed) => runStorm(system, drawStorm(profile, seed)).violation !== null);
}

function isSmall(model: Model<Boxes>): boolean {
  if (!isWithin(model, initialOutcome(model).state)) return false;
  const unobserved = { ...model, properties: [] };
  try {
    return (
      explore(unobserved, { states: maxStates, depth: 40, surroundings: "not watched" }).ended === "exhausted"
    );
  } catch (error) {
    // The search has noticed the identity by itself.
    if (error instanceof StepFault) return false;
    throw error;
  }
}

/** Compares this many models, and returns how often each pair of results occurred, and the seeds of the wrong verdicts. */
export async function compare(firstSeed: number, models: number) {
  const counts: Record<string, number> = {};
  const wrong: string[] = [];
  for (let [seed, left] = [firstSeed, models]; left > 0; seed++) {
    const model = boxedModel(seed);
    const expected = isSmall(model) ? naiveSearch(model) : "too large";
    if (expected === "too large") continue;
    const verdict = await verdictOn(model);
    // The property can make a model infinite that was small without it.
    if (verdict === "bound reached") continue;
    const pair = `${expected}, ${verdict}`;
    counts[pair] = (counts[pair] ?? 0) + 1;
    // A model that is safe on the original data may still be refused for what it does in the simulator, which copies some of it.
    const excuse = comparesByIdentity(seed) ? ["refused"] : [];
    const allowed = {
      differs: ["refused", "violated"],
      violated: ["violated", ...excuse],
      held: ["held", ...excuse],
    };
    if (!allowed[expected].includes(verdict) || (verdict === "held" && isViolatedInSimulator(model)))
      wrong.push(`boxedModel(${seed}): ${pair}`);
    left--;
  }
  return { counts, wrong };
}
