/** Opens saved games. A file holds only a seed and moves, so a replay must reproduce the game exactly or fail. */
import * as v from "valibot";
import { Game } from "./evening.ts";
import { gameFormats, gameLimits, savedSchema, type GameFormat, type SavedGame } from "./moves.ts";

/** Explains why a saved game cannot be opened. The message is a clause, which callers print after "FILE cannot be opened:". */
export class GameError extends Error {
  override readonly name = "EveningError";
}

const stampSchema = v.object({
  format: v.pipe(v.string(), v.startsWith("paxoslab evening ")),
  paxoslab: v.optional(v.string()),
  moves: v.optional(v.array(v.unknown()), []),
});

/** Validates the JSON of a saved game and replays it. @throws GameError */
export function openGame(data: unknown): Game {
  const stamp = v.safeParse(stampSchema, data);
  if (!stamp.success) throw new GameError("it is not a saved game; choose a file from “Save the game”");
  const { format, paxoslab, moves } = stamp.output;
  requireFormat(format, paxoslab);
  if (moves.length > gameLimits.moves) throw tooLong(gameLimits.moves, "moves");
  const read = v.safeParse(savedSchema, data, { abortEarly: true });
  if (!read.success) throw new GameError(`it is damaged at "${v.getDotPath(read.issues[0])}"`);
  return replay(read.output);
}

/** @throws GameError unless this release implements the rules of that format. */
export function requireFormat(format: string, release = "a later version"): GameFormat {
  const known = gameFormats.find((one) => one === format);
  if (known === undefined)
    throw new GameError(`it was played under the rules of paxoslab ${release}, so update to that version`);
  return known;
}

/** @throws GameError if a move is invalid, or if the outcome differs from the recorded one. */
export function replay({ moves, chosen, format, ...setup }: SavedGame): Game {
  const game = new Game(setup, format);
  const invalidMove = moves.findIndex((move) => !game.take(move));
  // Files without `chosen` were saved before games had a length limit, so the original may have been longer than this replay.
  if (game.isFull && (invalidMove >= 0 || chosen === undefined))
    throw tooLong(gameLimits.events, "events and moves");
  if (invalidMove >= 0)
    throw new GameError(`move ${invalidMove + 1} of ${moves.length} is not valid after the preceding moves`);
  const outcome = game.saved.chosen;
  if (chosen !== undefined && JSON.stringify(chosen) !== JSON.stringify(outcome))
    throw new GameError("replaying its moves gives a different result from the recorded one");
  return game;
}

const tooLong = (limit: number, unit: string): GameError =>
  new GameError(`it exceeds the limit of ${limit.toLocaleString("en")} ${unit}`);
