/** Histories of requests to one acceptor, with and without crashes. */
import * as fc from "fast-check";
import { sameData, type NodeId, type Random } from "../../../protocols/core/index.ts";
import type { AcceptorState } from "../../../protocols/single-decree/index.ts";
import { generated } from "../../core/generated.ts";
import { ballotFamilies, hugeBallots, range, valueLabels } from "../../core/labels.ts";
import { nothing } from "../../core/shapes.ts";
import type { Trial } from "../../core/trial.ts";
import { Monitor, type Proposal, type Report, type Request, type Sent } from "./monitor.ts";
import type { AcceptorCalls } from "./port.ts";

/** An acceptor with its disk. */
export class Node {
  readonly #module: AcceptorCalls;
  readonly #trial: Trial;
  readonly #name: string;
  #memory: AcceptorState<string>;
  #disk: AcceptorState<string>;

  constructor(module: AcceptorCalls, trial: Trial, name = "The acceptor") {
    this.#module = module;
    this.#trial = trial;
    this.#name = name;
    this.#memory = this.#disk = module.initial();
  }

  /** @param crashAfter the number of effects that happen before it crashes and restarts; null if it does not crash. */
  receive(
    { kind, proposal, learners }: Request,
    crashAfter: number | null,
  ): { sent: readonly Sent[]; isComplete: boolean; writes: number; isDiskChanged: boolean } {
    const { ballot } = proposal;
    const { state, effects } =
      kind === "prepare"
        ? this.#module.onPrepare(this.#memory, ballot.node, ballot)
        : this.#module.onAccept(this.#memory, ballot.node, proposal, learners);
    const done = effects.slice(0, crashAfter ?? effects.length);
    const isComplete = done.length === effects.length;
    const writes = done.filter((effect) => effect.kind === "persist");
    const isDiskChanged = writes.some(({ value }) => !sameData(value, this.#disk));
    this.#disk = writes.at(-1)?.value ?? this.#disk;
    this.#memory = crashAfter === null ? state : this.#disk;
    if (crashAfter !== null)
      this.#trial.note(
        () =>
          `${this.#name} crashes after ${isComplete ? "this step" : `effect ${done.length} of ${effects.length}`}, and restarts from its disk.`,
      );
    const sent = done.filter((effect) => effect.kind === "send");
    return { sent, isComplete, writes: writes.length, isDiskChanged };
  }
}

/**
 * Five proposals in ascending order of ballot, and the learners. Keeping the combinations few limits the number of distinct
 * questions to the sandbox.
 */
interface Family {
  readonly proposals: readonly Proposal[];
  readonly learners: readonly NodeId[];
}

export type Labels = readonly Family[];

export function labels(random: Random): Labels {
  const [a, b] = valueLabels(random) as [string, string];
  // Values repeat across ballots. The empty string and null are values like any other.
  const values = [
    [a, b, a, a, b],
    ["", nothing, a, "", nothing],
    [a, a, b, b, a],
    [nothing, a, "", b, b],
    [a, b, a, b, a],
  ];
  const learners = [[7, 8], [0], [8, 9], [226, 33, 0, 1, 2, 3, 4, 8, 9, 10], [257, 2 ** 16 + 1]];
  return [...ballotFamilies, hugeBallots].map((ballots, family) => ({
    proposals: ballots.map((ballot, nth) => ({ ballot, value: values[family]![nth]! })),
    learners: learners[family]!,
  }));
}

/** `family` and `ballot` are positions in the {@link Labels}. */
export interface History {
  readonly family: number;
  readonly steps: readonly {
    readonly kind: Request["kind"];
    readonly ballot: number;
    readonly crashAfter?: number | null;
  }[];
}

/** After how many effects of a step the acceptor crashes, if it does. */
export const crashPoint = (oneIn: number): fc.Arbitrary<number | null> =>
  fc.oneof(
    { withCrossShrink: true },
    { arbitrary: fc.constant(null), weight: oneIn - 1 },
    { arbitrary: fc.constantFrom(Infinity, Infinity, 1, 1, 2, 3), weight: 1 },
  );

/** Sorting by ballot plus a random lag gives mostly ascending ballots. In a uniform order, nearly every request would be refused. */
const stepsAt = (ballots: readonly number[], crashAfter: fc.Arbitrary<number | null>) =>
  fc
    .array(
      fc.record({
        kind: fc.constantFrom("prepare", "accept"),
        ballot: fc.constantFrom(...ballots),
        lag: fc.constantFrom(0, 0, 1, 2, 4),
        crashAfter,
      }),
      { maxLength: 12, size: "max" },
    )
    .map((steps) => steps.toSorted((a, b) => a.ballot + a.lag - (b.ballot + b.lag)));

/** Some histories use only a few ballots, so that the same request arrives several times, with others in between. */
export const historyWith = (crashAfter: fc.Arbitrary<number | null>): fc.Arbitrary<History> =>
  fc.record({
    family: fc.nat(3),
    steps: fc.oneof(
      { weight: 4, arbitrary: stepsAt([0, 1, 2, 3, 4], crashAfter) },
      { weight: 1, arbitrary: stepsAt([0, 1], crashAfter) },
      { weight: 1, arbitrary: stepsAt([1, 2, 3], crashAfter) },
    ),
  });

/** Each of the {@link hugeBallots} is accepted, reported in the promise for the next one, and then refused. */
export const hugeHistories = (crashAfter: number | null): readonly History[] =>
  range(4).map((ballot) => ({
    family: 4,
    steps: [
      { kind: "prepare", ballot, crashAfter: null },
      { kind: "accept", ballot, crashAfter },
      { kind: "prepare", ballot: ballot + 1, crashAfter },
      { kind: "accept", ballot, crashAfter: null },
    ],
  }));

/** Plays a history up to its first violation, and returns whether there was none. `observe` sees each step that kept the contract. */
export function play(
  module: AcceptorCalls,
  history: History,
  trial: Trial,
  families: Labels,
  report: Report,
  observe?: (request: Request, step: ReturnType<Node["receive"]>) => void,
): boolean {
  const { proposals, learners } = families[history.family]!;
  const node = new Node(module, trial);
  const monitor = new Monitor(report);
  return history.steps.every(({ kind, ballot, crashAfter = null }) => {
    const request = { kind, proposal: proposals[ballot]!, learners };
    const step = node.receive(request, crashAfter);
    const holds = monitor.observe(request, step.sent, step.isComplete);
    if (holds) observe?.(request, step);
    return holds;
  });
}

export const silent: Report = { check: (_, holds) => holds, covers() {} };

/**
 * Whether the history passes once its crashes are removed. If it does not, the mistake is in the protocol and not in the use of
 * the disk.
 */
export function passesWithoutCrashes(
  module: AcceptorCalls,
  history: History,
  trial: Trial,
  families: Labels,
): boolean {
  const steps = history.steps.map(({ kind, ballot }) => ({ kind, ballot }));
  return trial.probe(() => play(module, { ...history, steps }, trial, families, silent));
}

export const withoutCrashes = generated<AcceptorCalls, History, Labels>({
  labels,
  inputs: historyWith(fc.constant(null)),
  count: 500,
  large: hugeHistories(null),
  faults: { initial: "promises", onPrepare: "promises", onAccept: "accepts" },
  play: (module, history, trial, chosen) => play(module, history, trial, chosen, trial),
});

export const withCrashes = generated<AcceptorCalls, History, Labels>({
  labels,
  inputs: historyWith(crashPoint(3)),
  count: 400,
  large: hugeHistories(Infinity),
  faults: { initial: "durable", onPrepare: "durable", onAccept: "durable" },
  play(module, history, trial, chosen) {
    if (!passesWithoutCrashes(module, history, trial, chosen)) return;
    const crashes = history.steps.slice(0, -1).some(({ crashAfter }) => crashAfter !== null);
    play(module, history, trial, chosen, {
      check(rule, holds, explain) {
        // A correct step counts as a test of durability only if it is a refusal in a history with a crash, because only that
        // shows that the acceptor has remembered something.
        if (holds && !(crashes && rule.startsWith("refuses"))) return true;
        return trial.check("durable", holds, () => {
          const { sentence, expected } = explain();
          return { sentence: `${sentence} It had crashed and restarted in between.`, expected };
        });
      },
      covers() {},
    });
  },
});
