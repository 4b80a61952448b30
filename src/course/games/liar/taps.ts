/** The liar's taps. A tap on a box gives its replica whatever the liar can send for that replica's next step there. */
import { distinct, isAt, type PbftOffer, type PbftSheet } from "../../../figures/sheet/index.ts";
import { dataKey, type NodeId, type PbftAct, type PbftVote } from "../../../protocols/core/index.ts";
import type { Ending, Position } from "../game.ts";
import { World } from "../world.ts";
import { captionOf, labelOf, refusalOf, type Attempt } from "./captions.ts";
import {
  collect,
  correctIn,
  executionsIn,
  hasExecuted,
  hasNoCommits,
  lyingPrePrepare,
  names,
  protocolFor,
  saidBy,
  sheetOf,
  timeOut,
  type Cluster,
  type Replicas,
} from "./replicas.ts";

export interface Setting extends Cluster {
  readonly liar: NodeId;
  readonly columns: readonly PbftVote[];
  /** What happens before the first tap. */
  readonly opening?: (world: Replicas) => Replicas;
  /** @param refusal the last tap, if a line has refused it. */
  readonly endingOf: (world: Replicas, refusal?: Refusal) => Ending | undefined;
}

export interface Refusal extends Attempt {
  readonly letter: string;
}

/** The lines that can refuse a step. */
const guards = ["B", "C", "D", "E", "F"];

const isVote = (act: PbftAct): act is PbftAct & PbftVote =>
  act.kind === "prepare" || act.kind === "prePrepare";

function nextStep(world: Replicas, row: NodeId, vote: PbftVote): PbftOffer["step"] | null {
  const said = saidBy(world, row);
  const votes = said.filter(isVote);
  if (votes.some(({ view }) => view > vote.view)) return null;
  if (vote.view > 0 && !said.some(({ view }) => view === vote.view)) return "timeout";
  if (!votes.some((one) => isAt(vote, one))) return "prePrepare";
  return said.some((one) => one.kind === "commit" && isAt(vote, one)) ? null : "prepares";
}

/** The world after the step, or null if the replica does not take it. */
function attempt(world: Replicas, setting: Setting, { row, vote, step }: Attempt): Replicas | null {
  if (step === "timeout") return timeOut(world, row);
  // A replica that has since voted for the other request has to be turned back first.
  const latest = saidBy(world, row).findLast(isVote);
  const proposed =
    latest !== undefined && isAt(vote, latest)
      ? world
      : world.deliver([{ from: setting.liar, to: row, message: lyingPrePrepare(world, setting, vote) }]);
  const next = step === "prepares" ? collect(proposed, setting, row, "prepare", vote) : proposed;
  return nextStep(next, row, vote) === step ? null : next;
}

/** Commits need no tap, because the liar gains nothing by holding them back. */
const withCommits = (world: Replicas, setting: Setting): Replicas =>
  correctIn(setting).reduce((before, node) => {
    const said = saidBy(before, node);
    const vote = said.findLast(isVote);
    const isWaiting =
      vote !== undefined &&
      said.at(-1)!.view === vote.view &&
      said.some((one) => one.kind === "commit" && isAt(vote, one)) &&
      !hasExecuted(before, node);
    return isWaiting ? collect(before, setting, node, "commit", vote) : before;
  }, world);

/** All that matters of a replica. Which votes it has counted does not, because a tap delivers them all again. */
function recordOf(world: Replicas, node: NodeId): unknown {
  const said = saidBy(world, node);
  const executed = executionsIn(world).find((one) => one.node === node);
  return [distinct(said.map(dataKey)).toSorted(), said.findLast(isVote) ?? null, executed ?? null];
}

export function startOf(setting: Setting, caption: string): Position {
  const { n, columns, struck = [], opening, endingOf } = setting;
  const weakened = guards.map((letter) => ({
    letter,
    protocol: protocolFor({ ...setting, struck: [...struck, letter] }),
  }));

  function after(world: Replicas, tap: Attempt): Position {
    const next = attempt(world, setting, tap);
    if (next !== null) {
      const settled = withCommits(next, setting);
      return positionOf(settled, captionOf(tap, world, settled, setting));
    }
    // A line has refused the step if the replica would take it without that line.
    const { letter } = weakened.find(({ protocol }) =>
      attempt(new World(protocol, world.states, world.events), setting, tap),
    )!;
    return positionOf(world, refusalOf(tap, letter, world, setting), { ...tap, letter });
  }

  function positionOf(world: Replicas, words: string, refusal?: Refusal): Position {
    const ending = endingOf(world, refusal);
    const attempts = correctIn(setting).flatMap((row) =>
      columns.flatMap((vote) => {
        const step = ending === undefined ? nextStep(world, row, vote) : null;
        // Without commits, the prepares are of no use to a replica that has executed.
        const isIdle = step === "prepares" && hasNoCommits(setting) && hasExecuted(world, row);
        return step === null || isIdle ? [] : { row, vote, step };
      }),
    );
    return {
      key: dataKey([correctIn(setting).map((node) => recordOf(world, node)), ending?.kind ?? null]),
      sheet: () => withOffers(sheetOf(world, setting, columns), columns, attempts, refusal),
      caption: words,
      isRefusal: refusal !== undefined,
      taps: attempts.map((tap) => ({
        id: `${names[tap.row]} ${tap.vote.value}`,
        label: labelOf(tap),
        row: tap.row,
        column: columns.indexOf(tap.vote),
        next: () => after(world, tap),
      })),
      ...(ending && { ending }),
    };
  }

  const world = World.of(protocolFor(setting), n);
  return positionOf(opening?.(world) ?? world, caption);
}

function withOffers(
  sheet: PbftSheet,
  votes: readonly PbftVote[],
  attempts: readonly Attempt[],
  refusal: Refusal | undefined,
): PbftSheet {
  const offers = [...(refusal ? [refusal] : []), ...attempts];
  const columns = sheet.columns.map((column, index) => ({
    ...column,
    boxes: column.boxes.map((box, row) => {
      const tap = offers.find((one) => one.row === row && one.vote === votes[index]);
      if (tap === undefined) return box;
      return { ...box, offer: { step: tap.step, ...(tap === refusal && { refusedBy: refusal.letter }) } };
    }),
  }));
  return { ...sheet, columns, isPlayed: true };
}
