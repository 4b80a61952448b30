import {
  unfrozenCopy,
  PlainDataError,
  undefinedFieldIn,
  forServers,
  TwinError,
  formatValue,
  formatThrown,
  sameData,
  type Context,
  type Input,
  type NodeId,
  type Protocol,
  type Transition,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { truncate } from "../../text/index.ts";
import { StepFault, type FaultKind } from "./step-fault.ts";
import { SizeGuard } from "./step-limits.ts";
import { callPurely, muted } from "./surroundings.ts";

/** The arguments of a step. */
export interface StepCall<V extends ProtocolTypes> {
  readonly node: NodeId;
  readonly state: V["state"];
  readonly input: Input<V>;
  /** The index of the outcome, if it is not the first. */
  readonly outcome?: number;
}

/**
 * Calls `step` and validates the result.
 * @param nodes the number of nodes.
 * @param known a cache of objects that are plain data.
 * @param onUndefinedField is called with the returned state if one of its fields is `undefined`.
 * @throws StepFault if the code throws, reads the system clock, draws a random number, or returns anything other than
 *   plain data of the right shape.
 */
export function takeStep<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  nodes: number,
  call: StepCall<V>,
  context: Context,
  known: WeakSet<object> | null = null,
  onUndefinedField?: (state: V["state"]) => void,
): Transition<V> {
  const { answer, impurity } = callStep(protocol, call, context);
  if (impurity !== null) {
    throw stepFault(
      protocol,
      call,
      "is not deterministic",
      `it ${impurity}; its result must depend on its arguments alone.`,
    );
  }
  const problem = shapeProblem(answer, nodes);
  if (problem !== null) throw stepFault(protocol, call, "returns garbage", problem);
  for (const [description, data] of [
    ["the state it returned", answer.state],
    ["the effects it returned", answer.effects],
  ] as const) {
    try {
      if (undefinedFieldIn(data, known) !== null && data === answer.state) onUndefinedField?.(data);
    } catch (error) {
      if (!(error instanceof PlainDataError)) throw error;
      const detail = `${description} must be plain data; found ${error.message}.`;
      throw stepFault(protocol, call, "returns garbage", detail, error);
    }
  }
  return answer;
}

/** @throws StepFault if a part of a step's result is too large. */
export function requireSize<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  call: StepCall<V>,
  result: Transition<V>,
  sizes: SizeGuard,
): Transition<V> {
  const excess = sizes.problem(result);
  if (excess !== null) throw stepFault(protocol, call, "returns garbage", excess);
  return result;
}

/** Wraps a protocol so that every step is validated, for use outside a search, such as in randomised fault runs. */
export function guardedProtocol<V extends ProtocolTypes>(original: Protocol<V>, nodes: number): Protocol<V> {
  const protocol = forServers(original, nodes);
  const known = new WeakSet();
  const sizes = new SizeGuard();
  return {
    name: protocol.name,
    ...("clientPlan" in protocol && { clientPlan: protocol.clientPlan }),
    initial: (self) => protocol.initial(self),
    step(state, input, context) {
      const call = { node: context.self, state, input };
      return requireSize(protocol, call, takeStep(protocol, nodes, call, context, known), sizes);
    },
  };
}

export function stepFault<V extends ProtocolTypes>(
  { name: protocol }: Protocol<V>,
  { node, state, input, outcome }: StepCall<V>,
  fault: FaultKind,
  detail: string,
  cause?: unknown,
): StepFault {
  return new StepFault({ protocol, fault, detail, node, state, input, outcome }, { cause });
}

function callStep<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  call: StepCall<V>,
  context: Context,
): { readonly answer: Transition<V>; readonly impurity: string | null } {
  const { state, input } = call;
  try {
    return callPurely(() => protocol.step(state, input, context), call);
  } catch (error) {
    if (error instanceof TwinError)
      throw stepFault(protocol, call, "is not deterministic", error.message, error);
    throw mutatesArguments(protocol, call, context)
      ? stepFault(protocol, call, "changes its input", mutationAdvice, error)
      : stepFault(protocol, call, "throws", truncate(formatThrown(error), 2_000), error);
  }
}

export const mutationAdvice = "the state and the input belong to the caller; return a new state instead.";

/** Reruns the step on unfrozen copies to find out whether it mutates its arguments. */
export function mutatesArguments<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  { state, input }: StepCall<V>,
  { self, now, choose }: Context,
): boolean {
  const copies = unfrozenCopy({ state, input });
  try {
    muted(() => protocol.step(copies.state, copies.input, { self, now, choose }));
  } catch {
    // The error is already being reported; all that matters here is whether the copies were mutated.
  }
  return !sameData(copies, unfrozenCopy({ state, input }));
}

/** Describes what is wrong with the shape of a transition, as the end of a sentence; null if it is valid. */
export function shapeProblem(transition: unknown, nodes: number): string | null {
  if (transition instanceof Promise) return "it returned a promise; `step` must be synchronous.";
  if (typeof transition !== "object" || transition === null) {
    return `it returned ${formatValue(transition)} instead of { state, effects }.`;
  }
  if (!("state" in transition)) return `its result has no "state".`;
  if (!("effects" in transition) || !Array.isArray(transition.effects)) {
    return `its result has no "effects" array.`;
  }
  for (const [index, effect] of transition.effects.entries()) {
    const problem = problemOfEffect(effect, nodes);
    if (problem !== null) return `its effect number ${index + 1} ${problem}.`;
  }
  return null;
}

function problemOfEffect(effect: unknown, nodes: number): string | null {
  if (typeof effect !== "object" || effect === null || !("kind" in effect)) {
    return `is ${formatValue(effect)}, which has no "kind"`;
  }
  switch (effect.kind) {
    case "send":
      if (!("message" in effect)) return `has no "message"`;
      return "to" in effect && isNode(effect.to, nodes)
        ? null
        : `sends to ${formatValue("to" in effect ? effect.to : undefined)}; the nodes are 0 to ${nodes - 1}`;
    case "persist":
      return "value" in effect ? null : `has no "value"`;
    case "set-timer":
      if (!namesTimer(effect)) return `has no "timer"`;
      return "after" in effect && isSpan(effect.after)
        ? null
        : `sets a timer without an "after: { min, max }" in whole microseconds`;
    case "cancel-timer":
      return namesTimer(effect) ? null : `has no "timer"`;
    case "decide":
      return "decision" in effect ? null : `has no "decision"`;
    default:
      return `has the unknown kind ${formatValue(effect.kind)}`;
  }
}

const namesTimer = (effect: object): boolean => "timer" in effect && typeof effect.timer === "string";

/** Whether this is a valid timer duration. The simulator, which replays counterexamples, has the same rule. */
function isSpan(value: unknown): boolean {
  const { min, max } = (value ?? {}) as { readonly min?: unknown; readonly max?: unknown };
  return Number.isInteger(min) && Number.isInteger(max) && 0 <= Number(min) && Number(min) <= Number(max);
}

const isNode = (value: unknown, nodes: number): boolean =>
  typeof value === "number" && Number.isInteger(value) && value >= 0 && value < nodes;
