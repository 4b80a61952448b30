import {
  explore,
  ListenerError,
  StepFault,
  SymmetryError,
  vacuous,
  type Model,
  type Report,
} from "../../engine/check/index.ts";
import type { Phrasebook, ProtocolTypes } from "../../protocols/core/index.ts";
import { counterexample } from "../../tools/verify/counterexample.ts";
import { unsafeRun, type FailingRun, type Finding } from "./exercise.ts";
import { capitalise } from "../../text/index.ts";
import { misbehaviourIn } from "./subject.ts";

/** With a correct solution, every model is smaller than this, unless the solution keeps counters in its state. */
const maxStates = 400_000;

/**
 * Explores all runs of a model that contains a solution. Returns a shortest violation, or a goal that no run reaches, or null.
 */
export function modelCheck<V extends ProtocolTypes>(
  model: Model<V>,
  phrases?: Phrasebook<V>,
): Finding | null {
  const report = explored(model);
  if (typeof report === "string")
    return {
      sentence: `In one run, your solution returns something that the rest of the protocol cannot process: ${report}`,
    };
  if (report.violation !== null) return findingOf(failingRun(model, report.violation, phrases));
  const [missing] = vacuous(report);
  if (missing !== undefined)
    return { sentence: `The protocol is safe, but nothing gets done: there is no run in which ${missing}.` };
  return report.ended === "exhausted"
    ? null
    : {
        sentence: `The model checker found no violation in ${maxStates.toLocaleString("en")} states and then stopped. Extra data in a state, such as a counter, or a message to the wrong node can make the state space that large.`,
        costs: "nothing",
      };
}

/**
 * Runs the model checker. Returns the reason if the protocol cannot process a well-formed answer, such as a message to a node
 * that does not exist. If the solution does not treat all acceptors alike, the search runs again without symmetry reduction.
 */
function explored<V extends ProtocolTypes>(model: Model<V>): Report<V> | string {
  try {
    // The checker must not watch for uses of the clock, because the sandbox reads it to enforce the solution's time limits.
    return explore(model, { states: maxStates, surroundings: "not watched" });
  } catch (error) {
    if (error instanceof SymmetryError) return explored(withoutSymmetry(model));
    if (error instanceof ListenerError)
      return `node ${error.node} is only a learner, but gets a message that is meant for another role.`;
    if (!(error instanceof StepFault) || misbehaviourIn(error) !== null) throw error;
    return error.cause instanceof Error ? error.cause.message : error.detail;
  }
}

function withoutSymmetry<V extends ProtocolTypes>(model: Model<V>): Model<V> {
  const { symmetry: _, ...rest } = model;
  return rest;
}

function failingRun<V extends ProtocolTypes>(
  model: Model<V>,
  violation: Parameters<typeof counterexample<V>>[1],
  phrases?: Phrasebook<V>,
): FailingRun & { readonly problem: string } {
  const { property, problem, story, run, milestones } = counterexample(model, violation, phrases);
  return {
    property,
    problem,
    story: story.map(({ text }) => text),
    trace: run.trace,
    milestones,
    isShortest: true,
  };
}

function findingOf({ problem, ...counterexample }: ReturnType<typeof failingRun>): Finding {
  const steps = counterexample.story.length;
  return unsafeRun(
    `${capitalise(problem)}. The shortest run that shows it has ${steps} steps.`,
    counterexample,
  );
}
