import { failedStep, shapeProblem, SizeGuard, stepLimits } from "../../engine/check/index.ts";
import {
  formatThrown,
  formatValue,
  isKnownPure,
  isObject,
  markPure,
  type NodeId,
  type Protocol,
  type Transition,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { truncate } from "../../text/index.ts";
import { faultInFile } from "../../tools/protocol-file/import.ts";
import { isRunnable } from "../../tools/protocol-file/servers.ts";
import { guardThisProcess, recordedProtocol } from "../../tools/step-guard/index.ts";
import { NodeFailed } from "../target.ts";

/**
 * A cluster runs for as long as its user likes, so a log may rightly outgrow any fixed size. A node's data may therefore exceed
 * the usual limit by this multiple of all that the node has received or read from its disk.
 */
const growthPerInput = 10;

/** Applies the limits on a step to a user's protocol in this process. Its `step` throws only {@link NodeFailed}. */
export function guardedNode(protocol: Protocol<ProtocolTypes>): Protocol<ProtocolTypes> {
  const recorded = recordedProtocol(protocol, guardThisProcess().record, { withState: false });
  const sizes = new SizeGuard();
  let limit: number = stepLimits.bytes;
  const guarded: Protocol<ProtocolTypes> = {
    ...recorded,
    step(state, input, context) {
      const fail = (problem: string, cause?: unknown): NodeFailed =>
        new NodeFailed(`${failedStep(context.self, input)}: ${problem}`, { cause });
      let transition: ReturnType<typeof protocol.step>;
      try {
        transition = recorded.step(state, input, context);
      } catch (error) {
        throw fail(`\`step\` threw ${truncate(faultInFile(error) ?? formatThrown(error), 2_000)}.`, error);
      }
      if (!isRunnable(transition))
        throw fail(`\`step\` returned an invalid result, because ${shapeProblem(transition, Infinity)}`);
      limit += growthPerInput * sizes.sizeOf(input);
      const problem = sizes.problem(transition, limit) ?? unsendable(transition, context.self);
      if (problem !== null) throw fail(problem);
      return transition;
    },
  };
  return isKnownPure(protocol) ? markPure(guarded) : guarded;
}

/** Messages travel as JSON, in which a collection would arrive as an empty object. */
function unsendable({ effects }: Transition<ProtocolTypes>, self: NodeId): string | null {
  const found = effects.find(
    (effect) => effect.kind === "send" && effect.to !== self && holdsCollection(effect.message),
  );
  if (found?.kind !== "send") return null;
  return `it sends ${truncate(formatValue(found.message), 2_000)}, but a message cannot hold a Set or a Map. Send an array of its entries.`;
}

const holdsCollection = (data: unknown): boolean =>
  data instanceof Set || data instanceof Map || (isObject(data) && Object.values(data).some(holdsCollection));
