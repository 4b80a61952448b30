import type { CodeCellModel } from "./cell.ts";

/** The request id under which earlier releases recorded a game that was won without a kernel. */
const played = "played";

/** A cell keeps the answers of this many games, so that those of its earlier versions do not pile up. */
const maxGames = 8;

export function rememberAnswers(cell: CodeCellModel, game: string, answers: readonly number[]): void {
  const others = Object.entries(cell.gameAnswers.peek() ?? {}).filter(([other]) => other !== game);
  cell.gameAnswers.value = Object.fromEntries([...others.slice(1 - maxGames), [game, answers]]);
}

export const isPlayed = ({ run }: CodeCellModel): boolean =>
  run.value.kind === "finished" && run.value.requestId === played;
