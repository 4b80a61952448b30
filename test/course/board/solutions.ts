import assert from "node:assert/strict";
import { choicesIn, deliver, runOf } from "../../../src/course/board/index.ts";
import { namesOf, type Model, type ProtocolTypes, type Script } from "../../../src/protocols/core/index.ts";

/** A node, then some words from its button or from a message that it has sent, and then that message's receivers. */
export type WrittenMove = readonly [node: string, words: string, ...receivers: string[]];

const [B, K, A, D, mayor] = ["Bandra", "Kurla", "Andheri", "Dadar", "the Mayor"] as const;

const bothPrepared: WrittenMove[] = [
  [B, "Ask"],
  [B, "prepare", B, K],
  [K, "Ask"],
  [K, "prepare", K, A],
];

/** A win in par for each level. */
export const solutions: Record<number, WrittenMove[]> = {
  1: [
    [B, "Ask"],
    [B, "proposal", B],
    [K, "Ask"],
    [K, "proposal", K],
  ],
  2: [
    [B, "Ask"],
    [B, "proposal", B, K],
    [K, "Ask"],
    [K, "Time out"],
    [K, "round 2", K, A],
  ],
  3: [
    [B, "to accept", B, K],
    [K, "Ask"],
    [K, "prepare", K, A],
    [K, "to accept", K, A],
  ],
  4: [...bothPrepared, [B, "to accept", B, K], [K, "to accept", K, A]],
  5: [...bothPrepared, [A, "Reboot"], [B, "to accept", B, A], [K, "to accept", B, K]],
  6: [
    [B, "Ask"],
    [B, "Time out"],
    [B, "1:0", B, K],
    [K, "Ask"],
    [K, "prepare", K, A],
    [K, "to accept", K, A],
    [B, "to accept", B, K],
  ],
  7: [
    [K, "to accept", B, K],
    [B, "to accept", B],
    [A, "Ask"],
    [A, "prepare", B, A],
    [A, "to accept", B, A],
  ],
  8: [
    [B, "Ask"],
    [K, "Time out"],
    [K, "prepare", A],
    [K, "Ask"],
    [K, "to accept", A],
    [K, "chosen", B],
  ],
  9: [
    [B, "Time out"],
    [B, "RequestVote", A],
    [A, "Reboot"],
    [K, "Time out"],
    [K, "RequestVote", A],
  ],
  10: [
    [K, "Time out"],
    [K, "RequestVote", B, A],
    [K, "AppendEntries", A],
    [B, "Time out"],
    [B, "RequestVote", A],
  ],
  11: [
    [B, "Time out"],
    [B, "RequestVote", K, A],
    [B, "AppendEntries", A],
    [B, "start of the log", A],
    [K, "Time out"],
    [K, "RequestVote", A],
  ],
  12: [
    ["Desai", "proposal", B],
    ["Patil", "proposal", K, A, D],
    [B, "vote", mayor],
    [K, "vote", mayor],
    [A, "vote", mayor],
    [mayor, "Time out"],
    [mayor, "round 2", B, K, A],
  ],
  13: [
    [B, "of “drains”", K],
    [B, "(“drains”)", K],
    [B, "of “pumps”", A],
    [B, "(“pumps”)", A],
  ],
};

/** Plays moves with only the controls that the board offers. */
export function play<V extends ProtocolTypes>(model: Model<V>, written: readonly WrittenMove[]) {
  const moves: Script<V>[] = [];
  const idOf = (name: string) => namesOf(model).indexOf(name);
  for (const [name, words, ...receivers] of written) {
    const run = runOf(model, moves.flat());
    const { atNodes, broadcasts } = choicesIn(run);
    const sent = broadcasts.find(({ from, text }) => from === idOf(name) && text.includes(words));
    const button = atNodes.find(({ node, label }) => node === idOf(name) && label.includes(words));
    const move = sent ? deliver(run, sent, receivers.map(idOf), true) : button?.move;
    assert(move?.length, `The board does not offer “${words}” at ${name}.`);
    moves.push(move);
  }
  return { moves, run: runOf(model, moves.flat()) };
}
