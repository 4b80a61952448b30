import assert from "node:assert/strict";
import { choicesIn, deliver, offersIn, runOf, withTap } from "../../../src/tools/board/index.ts";
import type { Model, ProtocolTypes, Script } from "../../../src/protocols/core/index.ts";
import { escapeRegExp } from "../../../src/text/index.ts";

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
};

/** The names of the buttons that make a move, in order. */
export const buttonsFor = ([node, words, ...receivers]: WrittenMove): RegExp[] =>
  receivers.length === 0
    ? [new RegExp(words === "Time out" ? `^Let ${node} time out` : `^${words} ${node}`)]
    : receivers.map(
        (to) =>
          new RegExp(`^Deliver .*${escapeRegExp(words)}.* from ${node} to ${to === node ? "itself" : to}$`),
      );

/** Plays moves by tapping what the stage offers. */
export function play<V extends ProtocolTypes>(model: Model<V>, written: readonly WrittenMove[]) {
  let moves: readonly Script<V>[] = [];
  for (const name of written.flatMap(buttonsFor)) {
    const run = runOf(model, moves.flat());
    const offer = offersIn(run, choicesIn(run)).find(({ command }) => name.test(command));
    assert(offer, `The stage does not offer ${name}.`);
    const action = offer.tap[0]!;
    moves = withTap(moves, action.kind === "deliver" ? deliver(run, action, [action.to], true) : offer.tap);
  }
  return { moves, run: runOf(model, moves.flat()) };
}
