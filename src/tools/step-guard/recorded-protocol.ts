import { excessText, failedStep } from "../../engine/check/index.ts";
import { formatValue, type Protocol, type ProtocolTypes } from "../../protocols/core/index.ts";
import { truncate } from "../../text/index.ts";
import type { Overrun, StepRecord } from "./step-record.ts";

export interface RecordingOptions {
  /** The number of the first step to describe. Counting a step is much faster than describing it. Default: 1. */
  readonly describedFrom?: number | undefined;
  /** Whether a description includes the state. */
  readonly withState?: boolean;
  /** The number of servers, if the nodes after them are clients. */
  readonly servers?: number;
}

/** Wraps a protocol so that its steps appear in the record. */
export function recordedProtocol(
  protocol: Protocol<ProtocolTypes>,
  record: StepRecord,
  { describedFrom = 1, withState = true, servers }: RecordingOptions = {},
): Protocol<ProtocolTypes> {
  return {
    name: protocol.name,
    ...("clientPlan" in protocol && { clientPlan: protocol.clientPlan }),
    ...(protocol.phrases && { phrases: protocol.phrases }),
    initial: (self) => record.during(`Node ${self} failed: \`initial\``, () => protocol.initial(self)),
    step(state, input, context) {
      const step = (): ReturnType<typeof protocol.step> => protocol.step(state, input, context);
      if (record.steps + 1 < describedFrom) return record.during(null, step);
      const before = withState ? `\0\nIts state was ${truncate(formatValue(state), 2_000)}.` : "";
      return record.during(`${failedStep(context.self, input, servers)}: \`step\`${before}`, step);
    },
  };
}

/** The message for an overrun of a {@link recordedProtocol}, whose descriptions mark the place of the excess with `\0`. */
export function overrunText({ excess, step, description }: Overrun): string {
  const unnamed = step === null ? "A property or predicate of the model" : "`step`";
  const [call, after = ""] = (description ?? unnamed).split("\0");
  return excessText(call!, excess) + after;
}
