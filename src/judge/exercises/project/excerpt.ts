/** Selects the steps of a long failing run that are worth printing. Steps are referred to by their index. */
import { duplicateMark, type Move } from "../../../figures/player/index.ts";

/** How many steps each criterion contributes at most. */
const limits = {
  end: 4,
  chain: 8,
  around: 5,
  faults: 8,
  repeats: 4,
  answerer: 8,
  writes: 10,
  changes: 6,
  printing: 20,
};

/**
 * @param suspects the steps that answered the calls which the failure is about, or at which a run stopped making progress.
 *   The harm was usually done soon after the first of them.
 */
export function excerptOf(moves: readonly Move[], suspects: readonly number[]): readonly number[] {
  const all = [...moves.keys()];
  const focus = suspects[0] ?? moves.length - 1;
  const shown = new Set([
    ...all.slice(-limits.end),
    ...[...suspects, moves.length - 1].flatMap((step) => causalChain(moves, step)),
  ]);
  const distance = (step: number): number => (step < focus ? 3 * (focus - step) : step - focus);
  const nearestFirst = all.toSorted((a, b) => distance(a) - distance(b));
  const add = (limit: number, matters: (move: Move) => boolean): void => {
    const steps = nearestFirst.filter((step) => !shown.has(step) && matters(moves[step]!));
    for (const step of steps.slice(0, limit)) shown.add(step);
  };
  add(limits.around, () => true);
  add(limits.faults, ({ kind, mark }) => mark !== undefined || kind === "network");
  // A crash may have cut the previous step short.
  for (const step of shown) if (moves[step]!.kind === "crash" && step > 0) shown.add(step - 1);
  add(limits.repeats, ({ text, details }) => text.startsWith(duplicateMark) && details?.state !== undefined);
  // The server that gave the last answer must have got its wrong data from somewhere.
  const answerer = moves.at(-1)!.hears?.from;
  add(limits.answerer, ({ lane, details }) => lane === answerer && details?.disk !== undefined);
  add(limits.writes, ({ details }) => details?.disk !== undefined);
  add(limits.changes, ({ details }) => (details?.state ?? details?.timers) !== undefined);
  add(limits.printing, ({ details }) => details?.printed !== undefined);
  // Only the crash says which effects of a step never happened.
  for (const step of shown)
    if (moves[step + 1]?.kind === "crash" && moves[step + 1]!.lane === moves[step]!.lane) shown.add(step + 1);
  return withoutSingleGaps(moves, shown);
}

/** The excerpt for a diagnosis that knows which steps matter. The last step shows how long the run went on. */
export function excerptAround(
  moves: readonly Move[],
  marked: readonly number[],
  context: readonly number[],
): readonly number[] {
  const network = moves.findLastIndex(({ kind }) => kind === "network");
  const causes = marked.flatMap((step) => causalChain(moves, step).slice(0, 2));
  return withoutSingleGaps(moves, new Set([...context, ...causes, network, moves.length - 1]));
}

/** A single step takes no more lines than the note that it was omitted. */
const withoutSingleGaps = (moves: readonly Move[], shown: ReadonlySet<number>): readonly number[] =>
  [...moves.keys()].filter((step) => shown.has(step) || (shown.has(step - 1) && shown.has(step + 1)));

/** A step, the step that sent its message, and so on. */
function causalChain(moves: readonly Move[], last: number): readonly number[] {
  const chain: number[] = [];
  for (
    let step: number | undefined = last;
    step !== undefined && chain.length < limits.chain;
    step = moves[step]!.sentIn
  )
    chain.push(step);
  return chain;
}
