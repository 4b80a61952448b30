import { tell, type Detail, type Sentence, type Trace } from "../../engine/sim/index.ts";
import type { Phrasebook, ProtocolTypes } from "../../protocols/core/index.ts";

/**
 * Narrates a trace, marking duplicate deliveries. It needs the whole trace, because a single node's view has no message
 * ids.
 */
export function tellWithDuplicates<V extends ProtocolTypes>(
  trace: Trace<V>,
  phrases?: Partial<Phrasebook<V>>,
  detail?: Detail,
): readonly Sentence[] {
  const delivered = new Set<number>();
  return tell(trace, phrases, detail).map((sentence) => {
    const event = trace.events[sentence.from];
    if (event?.kind !== "deliver") return sentence;
    if (delivered.has(event.id)) return { ...sentence, text: `Duplicate: ${sentence.text}` };
    delivered.add(event.id);
    return sentence;
  });
}
