// Ends a simulation in a notebook whose step never returns, because it would hold up every cell below it.
import { ModelFault, neverEnds, stepLimits } from "../../engine/check/index.ts";
import {
  canRepeat,
  simulate as simulateUnwatched,
  simulateInParts,
  type Driver,
  type Run,
  type Setup,
} from "../../engine/sim/index.ts";
import { findHost } from "../../figures/index.ts";
import type { ProtocolTypes } from "../../protocols/core/index.ts";
import { formatCount } from "../../text/index.ts";
import { endlessCallText } from "./step-watchdog.ts";
import { now, patience, TimeLimitError, withTimeLimit } from "./time-limit.ts";

/**
 * Runs a protocol in virtual time, with the given network, requests and faults. The same setup always produces the
 * same run.
 *
 * @throws RangeError if the setup is invalid.
 * @throws ModelFault in a notebook, if a step has not returned after 10 seconds.
 * @example
 * const quorums = majority(nodes(3));
 * const { decisions, violation } = simulate({
 *   protocol: singleDecree<string>({ quorums }),
 *   nodes: 3,
 *   seed: 1,
 *   schedule: [propose(0, "A"), at(milliseconds(2), { kind: "crash", node: 2 })],
 *   properties: singleDecreeSafety(quorums),
 * });
 */
export function simulate<V extends ProtocolTypes>(setup: Setup<V>): Run<V> {
  // The limit may also end a process that was only suspended or starved. The run then starts again, which nobody must notice.
  const mayRestart = canRepeat(setup) && setup.observer === undefined && setup.onStep === undefined;
  return mayRestart ? simulateWatched(() => setup) : simulateUnwatched(setup);
}

/** @param setup is called again if the run has to start again. */
export function simulateWatched<V extends ProtocolTypes>(setup: () => Setup<V>): Run<V> {
  if (findHost().name === "terminal") return simulateUnwatched(setup());
  for (let attempt = 0; ; attempt++) {
    try {
      return simulateInParts(setup(), watching(patience(attempt) * (partSeconds + stepLimits.seconds)));
    } catch (error) {
      if (!(error instanceof TimeLimitError)) throw error;
    }
  }
}

/** A limit on each step would cost more than the step, so it is set on parts of this length. */
const partSeconds = 0.25;

/** The kernel sets this global while a debugger is attached, in which a step may stop at a breakpoint for any time. */
const debugging = Symbol.for("paxoslab.debugging");

const watching =
  (limitOnPart: number): Driver =>
  (advance, runningStep) => {
    const part = (): boolean => {
      const end = now() + 1000 * partSeconds;
      return advance(() => now() >= end);
    };
    try {
      for (let hasEnded = false; !hasEnded;)
        hasEnded = debugging in globalThis ? part() : withTimeLimit(limitOnPart, part);
    } catch (error) {
      if (!(error instanceof TimeLimitError) || !error.exceeds(stepLimits.seconds)) throw error;
      const [step, limit] = [runningStep(), formatCount(stepLimits.seconds, "second")];
      throw new ModelFault(
        step === undefined
          ? neverEnds("A function of the protocol or of the setup", limit)
          : endlessCallText({ step }, limit),
      );
    }
  };
