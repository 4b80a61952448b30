import { tell, type Detail, type Sentence, type Trace } from "../../engine/sim/index.ts";
import type { Phrasebook, Vocabulary } from "../../protocols/core/index.ts";

/**
 * As `tell`, but marks each message that has arrived before. It needs the trace of a whole run: in what a single node
 * sees, messages have no identity.
 */
export function tellWithDuplicates<V extends Vocabulary>(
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
