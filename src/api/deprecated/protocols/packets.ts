import type { Phrasebook, ProtocolTypes } from "../../../protocols/core/index.ts";
import type { Packed } from "../../../protocols/packets/index.ts";

/** Adapts a protocol's phrasebook to packets. */
export function packedPhrases<V extends ProtocolTypes>(phrases: Phrasebook<V>): Phrasebook<Packed<V>> {
  const { card, picture: _, ...words } = phrases;
  return {
    ...words,
    ...(card && { card: { ...card, memory: ({ inner }, name) => card.memory(inner, name) } }),
    letter: ({ messages }, name) => messages.map((message) => phrases.letter(message, name)).join(", "),
    act: ({ messages }, name) => messages.map((message) => phrases.act(message, name)).join(", "),
  };
}
