import { failedStep, shapeProblem, SizeGuard, stepLimits } from "../../engine/check/index.ts";
import {
  formatThrown,
  isKnownPure,
  markPure,
  type Protocol,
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
      const problem = sizes.problem(transition, limit);
      if (problem !== null) throw fail(problem);
      return transition;
    },
  };
  return isKnownPure(protocol) ? markPure(guarded) : guarded;
}
