/** Turns nodes and messages into glyphs, by the protocol's own picture or else by the shape of their data. */
import { isFaultyState } from "../../../protocols/byzantine/index.ts";
import {
  formatBallot,
  sameData,
  type Face,
  type Glyph,
  type Name,
  type NodeId,
  type Phrasebook,
  type Picture,
  type Protocol,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { isRecord } from "../../../text/index.ts";
import { ballotOf, carriedValue, formatValue, kindOf, valueIn, type AnyPhrases } from "../words.ts";
import { splitCamelCase, type NodeSnapshot } from "./cards.ts";
import type { DrawnFact, NodePicture } from "./data.ts";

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
  { state, disk }: NodeSnapshot<V>,
  self: NodeId,
  phrases: Partial<Phrasebook<V>>,
  name: Name,
): NodePicture | undefined {
  const picture = pictureIn(phrases);
  if (isFaultyState(state)) return { role: "Byzantine", disk: [], memory: [] };
  if (picture === undefined) return phrases.card ? undefined : guessedPicture(state, disk);
  return ifItFits(() => {
    const stored = Object.entries(picture.disk(disk, self, name));
    if (state === null) return { role: "", disk: stored, memory: [] };
    const durable = picture.durable ? picture.disk(picture.durable(state), self, name) : {};
    return {
      role: picture.role?.(state, self, name) ?? "",
      ...(picture.isLeader?.(state, self) && { isLeader: true as const }),
      disk: stored,
      memory: [
        ...except(Object.entries(durable), stored),
        ...Object.entries(picture.memory(state, self, name)),
      ],
    };
  });
}

const except = (facts: readonly DrawnFact[], others: readonly DrawnFact[]): readonly DrawnFact[] =>
  facts.filter((fact) => !others.some((other) => sameData(fact, other)));

function guessedPicture(state: unknown, disk: unknown): NodePicture {
  const stored = guessedFacts(disk);
  const role = isRecord(state) && typeof state["role"] === "string" ? state["role"] : "";
  return { role, disk: stored, memory: except(guessedFacts(state), [...stored, ["role", role]]) };
}

function guessedFacts(data: unknown): readonly DrawnFact[] {
  if (data === null || data === undefined) return [];
  return Object.entries(isRecord(data) ? data : { state: data }).map(([key, value]) => [
    splitCamelCase(key),
    badgeFor(key, value) ?? voteToken(value) ?? formatValue(value, 60),
  ]);
}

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
  const described = ifItFits(() => pictureIn(phrases)?.face(message, name));
  if (described) return described;
  const word = kindOf(message);
  const token = carriedValue(message);
  const badges = Object.entries(isRecord(message) ? message : {}).flatMap(
    (field) => badgeFor(...field) ?? [],
  );
  return {
    word,
    glyphs: [...badges.slice(0, 1), ...(token === undefined ? [] : [{ token }])],
    ...(word === "nack" && { isRefusal: true }),
  };
}
