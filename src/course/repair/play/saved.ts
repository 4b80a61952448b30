/** How the taps of a round's attack are saved. In round 4, they follow a first move that holds what the opening has played. */
import { sameData } from "../../../protocols/core/index.ts";
import { possibleMoves, tapsIn, withTap } from "../../../tools/board/index.ts";
import { colaba, dadar, voters, type FundVote } from "../vote/protocol.ts";
import { startingWith, type Beat, type Move } from "./beat.ts";
import type { Tap } from "./position.ts";
import { bothBegin } from "./script.ts";

const fourthRound = 3;

/** Version 0.5.0 saved that round from before any question, and 0.4.0 from after all of them. */
const formerOpenings: readonly (readonly Move[])[] = [
  bothBegin,
  [...bothBegin, [colaba, "question", ...voters], [dadar, "question", ...voters]],
];

const questionsIn = ({ model }: Beat): Tap => model.startAfter!.slice(bothBegin.length);

/** @param round counted from 0. */
export function movesToSave(attack: Beat, round: number, taps: readonly Tap[]): readonly Tap[] {
  const moves = taps.reduce(withTap<FundVote>, []);
  return round === fourthRound && moves.length > 0 ? [questionsIn(attack), ...moves] : moves;
}

export interface Played {
  readonly beat: Beat;
  readonly taps: readonly Tap[];
}

/** The attack with the taps that the player has saved in it, as far as those are possible. */
export function resumed(attack: Beat, round: number, saved: readonly Tap[]): Played {
  const played = (beat: Beat, moves: readonly Tap[]): Played => ({
    beat,
    taps: tapsIn(possibleMoves(beat.model, moves)),
  });
  if (round !== fourthRound) return played(attack, saved);
  if (sameData(saved[0], questionsIn(attack))) return played(attack, saved.slice(1));
  const former = formerOpenings.map((opening) =>
    played({ ...attack, model: startingWith({ ...attack.model, startAfter: [] }, opening) }, saved),
  );
  return former.find(({ taps }) => taps.length > 0) ?? played(attack, []);
}
