/**
 * Stores the answers given in a game so that they survive a change of its wording.
 *
 * A game is identified by what happens in it: which node takes each step, whom it sends to, and how each branch ends. The
 * player shuffles the choices by their labels, so an answer is stored as the choice's rank in an order that has the same basis.
 */
import murmurhash from "murmurhash";
import type { Move, Playback } from "../../figures/index.ts";
import type { GameAnswers, Output } from "../host/lessons.ts";

/** How one game's answers are stored. The player works with the index of the move chosen at each question. */
export interface GameCodec {
  /** The game's key in {@link GameAnswers}. Its prefix is the format's version, and keeps the keys in insertion order. */
  readonly id: string;
  readonly toStored: (answers: readonly number[]) => readonly number[];
  readonly fromStored: (stored: readonly number[]) => readonly number[];
}

export function gameCodec({ situations, letters }: Playback): GameCodec {
  /** For each situation, a hash of everything that can happen from there on. */
  const hashes: number[] = [];
  /** For each situation, the indexes of its moves in stored order. */
  const orders: (readonly number[])[] = [];
  /** For each situation, the index of the next one that asks a question. */
  const questions: (number | undefined)[] = [];
  const hashOf = ({ to, lane, kind, sends = [], isRule }: Move): number =>
    hash([hashes[to], lane, kind, sends.map((sent) => sent.to), isRule]);
  // Choices that differ only in a value look alike. Their messages share one wording, so they sort by that value.
  const textOf = ({ sends = [], choice }: Move): string =>
    [...sends.map(({ letter }) => letters[letter]!.text), choice].join("\n");
  const byText = (a: Move, b: Move): number => (textOf(a) < textOf(b) ? -1 : 1);
  // A game is a tree whose moves lead to later situations.
  for (let index = situations.length - 1; index >= 0; index--) {
    const { moves, question, ending } = situations[index]!;
    const ofMoves = moves.map(hashOf);
    orders[index] = [...moves.keys()].toSorted(
      (a, b) => ofMoves[a]! - ofMoves[b]! || byText(moves[a]!, moves[b]!),
    );
    hashes[index] = hash([ofMoves.toSorted((a, b) => a - b), ending?.verdict, ending?.grade]);
    questions[index] = question === undefined ? moves[0] && questions[moves[0].to] : index;
  }

  /** Converts answers in either direction, and stops at one that does not fit. */
  function convert(answers: readonly number[], areStored: boolean): readonly number[] {
    const converted: number[] = [];
    let asked = questions[0];
    for (const answer of answers) {
      if (asked === undefined || orders[asked]![answer] === undefined) break;
      const index = areStored ? orders[asked]![answer]! : answer;
      converted.push(areStored ? index : orders[asked]!.indexOf(index));
      asked = questions[situations[asked]!.moves[index]!.to];
    }
    return converted;
  }
  return {
    id: `v2-${hashes[0]}`,
    toStored: (answers) => convert(answers, false),
    fromStored: (stored) => convert(stored, true),
  };
}

const hash = (data: unknown): number => murmurhash.v3(JSON.stringify(data));

/** The games whose runs have changed although their questions have not: the new id, and for each question the new rank of each choice. */
const successors: Readonly<Record<string, readonly [id: string, ranks: readonly (readonly number[])[]]>> = {
  // The acceptor's game of lesson 02, before it ran the lesson's listing.
  "v2-3608989501": [
    "v2-563465899",
    [
      [2, 0, 1],
      [0, 1],
    ],
  ],
};

/** Converts the answers of an earlier format, or to an earlier version of a game. */
export function migrateGameAnswers(stored: GameAnswers, outputs: readonly Output[]): GameAnswers {
  const answers = { ...fromFormat1(stored, outputs) };
  for (const [former, [id, ranks]] of Object.entries(successors))
    if (answers[former] !== undefined)
      answers[id] ??= answers[former].flatMap((rank, question) => ranks[question]?.[rank] ?? []);
  return answers;
}

/**
 * Converts the answers of format 1, which were indexes of moves under a hash of the whole playback, text included.
 *
 * @param outputs those that were saved with the answers, and therefore have the wording of that time.
 */
function fromFormat1(answers: GameAnswers, outputs: readonly Output[]): GameAnswers {
  if (!Object.keys(answers).some((id) => id.startsWith("game-"))) return answers;
  const migrated = { ...answers };
  for (const [, json = ""] of outputs.flatMap((output) => [...htmlOf(output).matchAll(embeddedPlayback)])) {
    // The page hashed the JSON without this escape, so a match also shows that the JSON is intact.
    const oldId = `game-${murmurhash.v3(json.replaceAll(String.raw`\u003c`, "<"))}`;
    if (answers[oldId] === undefined) continue;
    const { id, toStored } = gameCodec(JSON.parse(json) as Playback);
    migrated[id] ??= toStored(answers[oldId]);
    delete migrated[oldId];
  }
  return migrated;
}

const htmlOf = (output: Output): string => ("data" in output ? String(output.data["text/html"]) : "");

const embeddedPlayback = /<div class="paxoslab-player"><script type="application\/json">([^<]*)/g;
