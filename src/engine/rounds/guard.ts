import {
  sealed,
  PlainDataError,
  formatThrown,
  formatValue,
  requirePlainData,
  type Protocol,
  type ProtocolTypes,
  type Transition,
} from "../../protocols/core/index.ts";
import { truncate } from "../../text/index.ts";
import { mutatesArguments, shapeProblem } from "../check/step.ts";
import { failedStep, SizeGuard } from "../check/step-limits.ts";
import { callPurely } from "../check/surroundings.ts";
import { serverLimits } from "./schedule.ts";

/** A server's code broke the contract of `step`. The message is a sentence for its author, and `cause` is what the code threw. */
export class ContractError extends Error {
  override readonly name = "ContractError";
}

type AnyProtocol = Protocol<ProtocolTypes>;
type Fields = Record<string, unknown>;

/** The validated objects to remember. Without a limit, a long run would keep every state of a server that copies its log. */
const maxKnown = 50_000;

/**
 * Wraps the code of the servers for one run. Everything that a step returns is validated and frozen, so a later step cannot
 * alter the disk or a message in flight. Its `initial` and `step` throw only {@link ContractError}.
 */
export function guardedServer(server: AnyProtocol, servers: number, nodes: number): AnyProtocol {
  const known = new Set<object>();
  const sizes = new SizeGuard();
  return {
    name: server.name,
    initial(self) {
      const fail = (problem: string, cause?: unknown): ContractError =>
        new ContractError(`\`initial\` failed for server ${self}: ${problem}`, { cause });
      let state: unknown;
      try {
        state = server.initial(self);
      } catch (error) {
        throw error instanceof ContractError ? error : fail(`it threw ${thrown(error)}.`, error);
      }
      return plain(state, "the state", known, fail);
    },
    step(state, input, context) {
      if (known.size > maxKnown) known.clear();
      const fail = (problem: string, cause?: unknown): ContractError =>
        new ContractError(`${failedStep(context.self, input, servers)}: ${problem}`, { cause });
      let result: { readonly answer: Transition<ProtocolTypes>; readonly impurity: string | null };
      try {
        result = callPurely(() => server.step(state, input, context));
      } catch (error) {
        const isMutation =
          isTypeError(error) && mutatesArguments(server, { node: context.self, state, input }, context);
        throw fail(isMutation ? mutation(error) : `\`step\` threw ${thrown(error)}.`, error);
      }
      const { answer, impurity } = result;
      if (impurity !== null)
        throw fail(`\`step\` ${impurity}, but its result must depend on its arguments alone.`);
      const problem = shapeProblem(answer, nodes) ?? effectsProblem(answer, servers);
      if (problem !== null) throw fail(`\`step\` returned an invalid result, because ${problem}`);
      const transition: Transition<ProtocolTypes> = {
        state: answer.state === state ? state : plain(answer.state, "the state", known, fail),
        effects: answer.effects.map((effect) => {
          if (effect.kind === "send")
            return { kind: "send", to: effect.to, message: plain(effect.message, "a message", known, fail) };
          if (effect.kind === "persist")
            return { kind: "persist", value: plain(effect.value, "a persisted value", known, fail) };
          return effect;
        }),
      };
      // An unchanged state has been measured before.
      const excess = sizes.problem(answer.state === state ? { ...transition, state: null } : transition);
      if (excess !== null) throw fail(excess);
      return transition;
    },
  };
}

/** Compares names, because `instanceof` fails for errors from another realm, such as a notebook. */
const isTypeError = (error: unknown): boolean => (error as Error | null)?.name === "TypeError";

const thrown = (error: unknown): string => truncate(formatThrown(error)).replace(/\.$/, "");

const mutation = (error: unknown): string =>
  `\`step\` changed its state or its input in place (${thrown(error)}). Return a modified copy instead.`;

function effectsProblem({ effects }: Transition<ProtocolTypes>, servers: number): string | null {
  if (effects.length > serverLimits.effectsPerStep)
    return `it has ${effects.length} effects, and the limit for one step is ${serverLimits.effectsPerStep}.`;
  for (const effect of effects) {
    if (effect.kind !== "send" || effect.to < servers || isReply(effect.message)) continue;
    return (
      `it sends ${truncate(formatValue(effect.message))} to client ${effect.to}. ` +
      `A client understands only { kind: "reply", sequence, result }, with the sequence number of its call.`
    );
  }
  return null;
}

function isReply(message: unknown): boolean {
  if (typeof message !== "object" || message === null) return false;
  return (
    "result" in message &&
    (message as Fields)["kind"] === "reply" &&
    Number.isInteger((message as Fields)["sequence"])
  );
}

function plain(data: unknown, what: string, known: Set<object>, fail: (problem: string) => Error): unknown {
  try {
    return data === undefined ? data : sealed(data, known);
  } catch (error) {
    const found =
      error instanceof PlainDataError ? located(data, error) : `a value that throws ${thrown(error)}`;
    throw fail(`${what} must be plain data, as in JSON, but it contains ${found}.`);
  }
}

/** The slower check of the model checker also says where the problem is. */
function located(data: unknown, { message }: Error): string {
  try {
    requirePlainData(data);
    return message;
  } catch (error) {
    return (error as Error).message;
  }
}
