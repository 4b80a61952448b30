import type { Glyph, Name, NodeId, Phrasebook, ProtocolTypes } from "../../protocols/core/index.ts";
import { carriedValue, defaultLabels, kindOf, nameIn, shortened, labelsFromPhrases } from "../words.ts";
import { cardOf, type NodeSnapshot } from "../playback/cards.ts";
import type { ShownMessage, PlayerCard } from "../playback/data.ts";
import { faceOf, nodePictureOf } from "../playback/pictures.ts";
import { valuesIn } from "../playback/values.ts";

/** Longer values get no colour, since readers would not scan the text for them. */
const maxValueLength = 24;

/** Interns the cards, messages and values of a playback: each is stored once and referred to by its index. */
export class Store<V extends ProtocolTypes> {
  readonly cards: PlayerCard[] = [];
  readonly letters: ShownMessage[] = [];
  readonly values: string[] = [];
  readonly #indices = new Map<string, number>();
  readonly #phrases: Partial<Phrasebook<V>>;
  readonly #name: Name;
  readonly #label: (message: unknown) => string;

  constructor(phrases: Partial<Phrasebook<V>>, names: readonly string[]) {
    this.#phrases = phrases;
    this.#name = nameIn(names);
    const { label, letter } = phrases;
    const defaultLabel = { ...defaultLabels, ...labelsFromPhrases(phrases, names) }.message;
    // For a message without a `kind`, take its name from the narration (“the tick”) and strip the article.
    this.#label = (message) =>
      label === undefined && letter !== undefined && kindOf(message) === "message"
        ? letter(message, this.#name).replace(/^(?:the|an?) /, "")
        : defaultLabel(message);
  }

  card(snapshot: NodeSnapshot<V>, node: NodeId): number {
    const picture = nodePictureOf(snapshot, node, this.#phrases, this.#name);
    if (picture) this.#addValues([...picture.disk, ...picture.memory].map(([, glyph]) => glyph));
    return this.#intern(this.cards, {
      ...cardOf(snapshot, this.#phrases, this.#name, node),
      ...(picture && { picture }),
    });
  }

  letter(message: V["message"]): number {
    const carried = carriedValue(message);
    const hasColour = carried !== undefined && carried.length <= maxValueLength;
    const face = faceOf(message, this.#phrases, this.#name);
    // An author's words say more than a face that was guessed from the data.
    const { picture, label, letter } = this.#phrases;
    const hasFace = picture !== undefined || (!label && (!letter || face.glyphs.length > 0));
    this.#addValues(face.glyphs);
    return this.#intern(this.letters, {
      text: shortened(this.#label(message), 48),
      ...(hasColour && { value: this.value(carried) }),
      ...(kindOf(message) === "nack" && { isRefusal: true as const }),
      ...(hasFace && { face }),
    });
  }

  value(carried: string): number {
    return this.#intern(this.values, carried);
  }

  #addValues(glyphs: readonly Glyph[]): void {
    for (const value of glyphs.flatMap(valuesIn)) if (value.length <= maxValueLength) this.value(value);
  }

  #intern<Item>(list: Item[], item: Item): number {
    const key = JSON.stringify([list === (this.cards as unknown[]), item]);
    let index = this.#indices.get(key);
    if (index === undefined) this.#indices.set(key, (index = list.push(item) - 1));
    return index;
  }
}
