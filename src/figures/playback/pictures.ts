/** Turns nodes and messages into glyphs, by the protocol's own picture or else by the shape of their data. */
import { isFaultyState } from "../../protocols/byzantine/index.ts";
import {
  formatBallot,
  hintsIn,
  sameData,
  withNames,
  type Face,
  type Glyph,
  type Glyphs,
  type Name,
  type NodeId,
  type Phrasebook,
  type Picture,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { isRecord } from "../../text/index.ts";
import { ballotOf, formatValue, kindOf, valueIn, type AnyPhrases } from "../words.ts";
import { rawFacts, shownFields, type Fields, type NodeSnapshot } from "./cards.ts";
import type { DrawnFact, NodePicture } from "./data.ts";
import { valuesIn } from "./values.ts";

/** Adds the protocol's picture to a phrasebook, unless the phrasebook describes the nodes in its own way. */
export function withPicture<V extends ProtocolTypes>(
  { picture: given, ...phrases }: Partial<Phrasebook<V>>,
  protocol: Protocol<V> | undefined,
): Partial<Phrasebook<V>> {
  const own = (protocol?.phrases ?? {}) as Partial<Phrasebook<V>>;
  const hasOwnCard = phrases.card !== undefined && phrases.card !== own.card;
  const picture = given && given !== own.picture ? given : hasOwnCard ? undefined : own.picture;
  return { ...phrases, ...(picture && { picture }) };
}

export const pictureIn = ({ picture }: AnyPhrases): Picture<ProtocolTypes> | undefined =>
  picture as Picture<ProtocolTypes> | undefined;

/**
 * Calls a function on data that it may not have been written for, and returns undefined if it throws. A wrapper protocol inherits
 * the inner protocol's picture although its state has another shape, and a Byzantine node can send anything.
 */
export function ifItFits<Result>(describe: () => Result): Result | undefined {
  try {
    return describe();
  } catch {
    return undefined;
  }
}

/** Returns undefined if the lines of the node's card are the best description that there is. */
export function nodePictureOf<V extends ProtocolTypes>(
  snapshot: NodeSnapshot<V>,
  self: NodeId,
  phrases: Partial<Phrasebook<V>>,
  name: Name,
): NodePicture | undefined {
  const { state, disk } = snapshot;
  const picture = pictureIn(phrases);
  if (isFaultyState(state)) return { role: "Byzantine", disk: [], memory: [] };
  if (picture === undefined)
    return phrases.card ? undefined : guessedPicture(shownFields(snapshot, hintsIn(phrases), name, self));
  return ifItFits(() => {
    const stored = factsIn(picture.disk(disk, self, name));
    if (state === null) return { role: "", disk: stored, memory: [] };
    const durable = picture.durable ? picture.disk(picture.durable(state), self, name) : {};
    return {
      role: picture.role?.(state, self, name) ?? "",
      ...(picture.isLeader?.(state, self) && { isLeader: true as const }),
      disk: stored,
      memory: [...except(factsIn(durable), stored), ...factsIn(picture.memory(state, self, name))],
    };
  });
}

const except = (facts: readonly DrawnFact[], others: readonly DrawnFact[]): readonly DrawnFact[] =>
  facts.filter((fact) => !others.some((other) => sameData(fact, other)));

function guessedPicture({ state, disk }: ReturnType<typeof shownFields>): NodePicture {
  const stored = guessedFacts(disk);
  const role = typeof state["role"] === "string" ? state["role"] : "";
  return { role, disk: stored, memory: except(guessedFacts(state), [...stored, ["role", role]]) };
}

const guessedFacts = (data: Fields): readonly DrawnFact[] =>
  rawFacts(data, (key, value) => badgeFor(key, value) ?? voteToken(value));

function badgeFor(key: string, data: unknown): Glyph | undefined {
  const ballot = ballotOf({ ballot: data });
  if (ballot !== null && Object.keys(ballot).length === 2) return { badge: formatBallot(ballot) };
  const isBallot =
    typeof data === "number" && /^(?:current)?(?:ballot|term|round|view|epoch|promised)$/i.test(key);
  return isBallot ? { badge: `${data}` } : undefined;
}

function voteToken(data: unknown): Glyph | undefined {
  const token = valueIn(data);
  const ballot = ballotOf(data);
  if (token === undefined || Object.keys(data!).length > (ballot ? 2 : 1)) return undefined;
  return { token, ...(ballot && { at: formatBallot(ballot) }) };
}

export function faceOf(message: unknown, phrases: AnyPhrases, name: Name): Face {
  const picture = pictureIn(phrases);
  const described =
    picture &&
    ifItFits(() => {
      const { word, glyphs, isRefusal } = picture.face(message, name);
      return { word: word.trim(), glyphs: glyphs.map(checked), ...(isRefusal && { isRefusal }) };
    });
  if (described) return described;
  // A phrasebook's narration tells the details better than raw fields would.
  return {
    ...guessedFace(withNames(message, "message", hintsIn(phrases), name)),
    ...(phrases.letter && { word: kindOf(message) }),
  };
}

/** The fields that have no glyph follow the kind as text, so that different messages look different. */
function guessedFace(message: unknown): Face {
  if (!isRecord(message)) return { word: formatValue(message), glyphs: [] };
  const words: string[] = [];
  const glyphs: Glyph[] = [];
  for (const [key, data] of Object.entries(message)) {
    const glyph = key === "value" ? { token: formatValue(data) } : (badgeFor(key, data) ?? voteToken(data));
    if (glyph) glyphs.push(glyph);
    else if (key === "kind") words.unshift(formatValue(data));
    else if (data !== null) words.push(`${key}\u00a0${formatValue(data, 12)}`);
  }
  return { word: words.join(" "), glyphs, ...(kindOf(message) === "nack" && { isRefusal: true }) };
}

/** @throws TypeError if a picture has returned something other than a glyph, as it may for data that it was not written for. */
function checked(glyph: Glyph): Glyph {
  if (typeof glyph === "string") return glyph;
  const texts = [...valuesIn(glyph), ...("badge" in glyph && glyph.badge !== null ? [glyph.badge] : [])];
  if (texts.some((text) => typeof text !== "string"))
    throw new TypeError("A badge or a token must be a string or null.");
  return glyph;
}

const factsIn = (glyphs: Glyphs): readonly DrawnFact[] =>
  Object.entries(glyphs).map(([label, glyph]) => [label, checked(glyph)]);
