import { carriesClientId, type Name, type StepSeen, type ProtocolTypes } from "../../core/index.ts";
import { buildCounterexample, type Counterexample } from "./counterexample.ts";
import { decide, partsOf } from "./decide.ts";
import { historyFrom, validateHistory, type Call, type ClientLens, type History } from "./history.ts";
import {
  describeOperation,
  type AnySpecification,
  type Observed,
  type SequentialSpecification,
} from "./specification.ts";
import { mergeOrders, type LinearizationPoint } from "./task.ts";

/** Limits on the search of {@link checkLinearizability}, which can take exponential time. */
export interface LinearizabilityOptions {
  /**
   * The maximum number of steps, each of which applies one operation to the specification. The default is 5 million. A
   * step takes about a microsecond, and 20 to 40 bytes if it reaches a new configuration. Minimising a counterexample may
   * take as many steps again.
   */
  readonly maxSteps?: number;
  /** Polled several times a second. If it returns false, the search stops and the verdict is `unknown`. */
  readonly goOn?: () => boolean;
}

const defaultSteps = 5_000_000;

/**
 * The result of {@link checkLinearizability}: a valid order of the calls, a counterexample, or `unknown` if a limit
 * ended the search.
 */
export type LinearizabilityVerdict<Result> =
  | {
      readonly kind: "linearizable";
      readonly steps: number;
      /** The witness: an order of all calls that took effect, with a linearization point for each. */
      readonly order: readonly LinearizationPoint[];
    }
  | {
      readonly kind: "not linearizable";
      readonly steps: number;
      readonly counterexample: Required<Counterexample<Result>>;
    }
  /** The search was stopped before it found an answer. */
  | {
      readonly kind: "unknown";
      readonly steps: number;
      /** The objects that remain undecided, as `partition` names them. All others are linearizable. */
      readonly undecided: readonly string[];
    };

/**
 * Checks whether a recorded history is linearizable, that is, whether each call can take effect at one instant
 * between its invocation and its return and produce the result that its client received.
 *
 * @throws RangeError if a call returns before its invocation, or a limit is invalid.
 */
export function checkLinearizability<State, Operation, Result>(
  history: History<Operation, Result>,
  specification: SequentialSpecification<State, Operation, Result>,
  { maxSteps = defaultSteps, goOn = () => true }: LinearizabilityOptions = {},
): LinearizabilityVerdict<Result> {
  if (!(maxSteps >= 1)) throw new RangeError(`maxSteps must be at least 1; got ${maxSteps}.`);
  validateHistory(history);
  const erased = specification as AnySpecification;
  const decision = decide(partsOf(history, erased), erased, maxSteps, goOn);
  const { kind, steps } = decision;
  switch (kind) {
    case "linearizable":
      return { kind, steps, order: mergeOrders(decision.orders) };
    case "not linearizable": {
      const { part, stuckAt } = decision;
      const counterexample = buildCounterexample(erased, part, stuckAt, Math.min(maxSteps, defaultSteps));
      return { kind, steps, counterexample: counterexample as Required<Counterexample<Result>> };
    }
    case "unknown":
      return { kind, steps, undecided: decision.undecided };
  }
}

/** The clients' calls in a run, with the verdict on their linearizability. */
export interface JudgedCalls {
  /** The calls in order of invocation. Their times are step numbers. */
  readonly calls: History<unknown, unknown>;
  readonly verdict: LinearizabilityVerdict<unknown>;
  readonly nameOf: (client: number) => string;
  readonly describe: (operation: unknown, observed: Observed<unknown>) => string;
}

export function judgedCalls<V extends ProtocolTypes, State, Operation, Result>(
  specification: SequentialSpecification<State, Operation, Result>,
  lens: ClientLens<V, Operation, Result>,
  run: readonly StepSeen<V>[],
  name: Name,
): JudgedCalls {
  const seen = run.flatMap(({ step, node, event }) => {
    const call = lens(node, event);
    return call === null ? [] : [{ step, node, call }];
  });
  // A client whose id is that of its node is shown with the node's name, unless requests carry client ids of their own.
  const areNodesClients = !run.some(({ event }) => carriesClientId(event));
  const nodeOf = new Map(seen.map(({ node, call }) => [call.client, node]));
  const calls = historyFrom(seen.map(({ call }) => call));
  const stepAt = (index: number): number => seen[index]!.step;
  // The events within a step are ordered too, so the check uses event indices rather than step numbers.
  const verdict = checkLinearizability(calls, specification);
  return {
    calls: calls.map((call): Call<Operation, Result> =>
      call.returnedAt === null
        ? { ...call, invokedAt: stepAt(call.invokedAt) }
        : { ...call, invokedAt: stepAt(call.invokedAt), returnedAt: stepAt(call.returnedAt) },
    ),
    verdict:
      verdict.kind === "linearizable"
        ? { ...verdict, order: verdict.order.map(({ call, at }) => ({ call, at: stepAt(at) })) }
        : verdict,
    nameOf: (client) =>
      areNodesClients && nodeOf.get(client) === client ? name(client) : `client ${client}`,
    describe: (operation, observed) =>
      describeOperation(specification, operation as Operation, observed as Observed<Result>),
  };
}

/** Formats one line per call, such as `Bandra: read → 100 (steps 17 to 25)`. */
export function callLines({ calls, nameOf, describe }: JudgedCalls): readonly string[] {
  return calls.map((call) => {
    const { client, operation, invokedAt, returnedAt } = call;
    const words = `${nameOf(client)}: ${describe(operation, returnedAt === null ? null : call)}`;
    if (returnedAt === null) return `${words}, from step ${invokedAt}, without an answer`;
    return `${words} (steps ${invokedAt} to ${returnedAt})`;
  });
}
