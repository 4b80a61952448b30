/** A game as a vote sheet that fits a projector, however large the room is. */
import { historyOf, observersSheet, type Box, type Column, type Sheet } from "../../figures/sheet/index.ts";
import {
  compareBallots,
  formatBallot,
  majority,
  nodes,
  sameBallot,
  type Ballot,
  type SheetLens,
} from "../../protocols/core/index.ts";
import { singleDecreeSheet, type Message } from "../../protocols/single-decree/index.ts";
import { isRequest } from "./answers.ts";
import { responsesIn } from "./ballots.ts";
import type { Game } from "./evening.ts";
import { replayedPhases } from "./scenes.ts";

/** More would not be legible from the back of a room. */
const [maxRows, maxColumns] = [9, 4];

/** Which part of a game is drawn. */
interface Extent {
  readonly ballots: readonly Ballot[];
  /** The ballots whose votes are drawn. */
  readonly voted: readonly Ballot[];
}

const has = (ballots: readonly Ballot[], ballot: Ballot): boolean =>
  ballots.some((other) => sameBallot(other, ballot));

/** What the room may see during play: the ballots that have begun, and who has a message to answer. */
export function hiddenSheet(game: Game): Sheet {
  const ballots = mainBallots(game, waitingBallots(game));
  const { rows, columns } = sheetOf(game, { ballots, voted: [] }, isRequest);
  const hide = ({ label, owner, boxes }: Column): Column => ({
    label,
    owner,
    proposed: [],
    isFast: false,
    boxes: boxes.map(({ ring }) => ({ ...unknown, ...(ring && { ring }) })),
    verdict: { kind: "withheld", values: [] },
  });
  return merged({ rows: rows.map((row) => ({ ...row, isUnseen: true })), columns: columns.map(hide) });
}

/** @param scene the index of a scene, to draw only what the replay has told so far. */
export function revealedSheet(game: Game, scene: number | null): Sheet {
  const all = replayedPhases(game.wards);
  const phases = scene === null ? all : all.slice(0, scene + 1);
  const told = phases.map(({ history }) => history.tally.ballot);
  const ballots = scene === null ? mainBallots(game, [...told, ...waitingBallots(game)]) : told;
  // A promise may report a vote from a ballot that the replay passes over.
  const reported = responsesIn(game.wards.steps)
    .flatMap(({ reply }) =>
      reply.kind === "promise" && has(ballots, reply.ballot) ? (reply.accepted?.ballot ?? []) : [],
    )
    .filter((ballot) => !has(ballots, ballot));
  const voted = scene === null ? ballots : told.filter((_, index) => phases[index]!.request === "accept");
  const focus = scene === null ? all.find(({ isDecisive }) => isDecisive) : phases.at(-1);
  const sheet = sheetOf(game, { ballots: [...ballots, ...reported], voted: [...voted, ...reported] });
  return merged(sheet, focus?.request === "prepare" ? formatBallot(focus.history.tally.ballot) : undefined);
}

const waitingBallots = ({ calls, phase }: Game): readonly Ballot[] =>
  phase === "playing" ? calls.flatMap((inbox) => inbox[0]?.sent.message.ballot ?? []) : [];

/** The preferred ballots, and as many of the highest as there is room for. */
function mainBallots({ wards }: Game, preferred: readonly Ballot[]): readonly Ballot[] {
  const begun = wards.steps.flatMap(({ transition }) =>
    transition.effects.flatMap((effect) => (effect.kind === "send" ? effect.message.ballot : [])),
  );
  const all = [...preferred, ...begun.toSorted((a, b) => compareBallots(b, a))];
  return [...new Map(all.map((ballot) => [formatBallot(ballot), ballot])).values()].slice(0, maxColumns);
}

function sheetOf(
  { wards, setup, calls, phase }: Game,
  { ballots, voted }: Extent,
  isSeen: (message: Message<string>) => boolean = () => true,
): Sheet {
  const { names, steps, cluster } = wards;
  const events = cluster.events.filter((event) => {
    if (event.kind !== "send" && event.kind !== "deliver")
      return event.kind === "crash" || event.kind === "start";
    const { message } = event;
    // A sheet shows a request when it is sent, and a vote when it is cast. Only promises count when they arrive.
    if (event.kind === "deliver" && message.kind !== "promise") return false;
    return isSeen(message) && has(message.kind === "accepted" ? voted : ballots, message.ballot);
  });
  const history = historyOf(
    { names, events },
    {
      ...(singleDecreeSheet(majority(nodes(names.length))) as SheetLens<unknown>),
      // The players of the game without rules see neither ballots nor promises.
      ...(setup.kind === "free" && { closes: "nothing", label: () => "" }),
    },
  );
  const refusals = responsesIn(steps).filter(
    ({ request, reply }) =>
      reply.kind === "nack" && (request.kind === "prepare" || has(voted, request.ballot)),
  );
  const sheet = observersSheet(history);
  const columns = sheet.columns.map((column, index): Column => {
    const isOwn = (message?: Message<string>): boolean =>
      message !== undefined && sameBallot(message.ballot, history.heads[index]!.ballot as Ballot);
    const refusers = new Set(refusals.filter(({ request }) => isOwn(request)).map(({ node }) => node));
    const boxes = column.boxes.map((box, node) => ({
      ...box,
      ...(refusers.has(node) && { isRefused: true }),
      ...(phase === "playing" && isOwn(calls[node]![0]?.sent.message) && { ring: { text: "to answer" } }),
    }));
    return { ...column, boxes };
  });
  return { ...sheet, columns };
}

const unknown: Box = { votes: [], state: "unknown" };

/**
 * If there are too many acceptors, those whose rows look alike share one. The verdicts remain those of the whole room.
 *
 * @param focus the label of the only ballot that then keeps its promises, since their timing would split every row.
 */
function merged(sheet: Sheet, focus?: string): Sheet {
  if (sheet.rows.length <= maxRows) return sheet;
  const lines = sheet.rows.map(({ name, ...row }, index) => ({
    name,
    row,
    boxes: sheet.columns.map(({ label, boxes }): Box => {
      const { promise: _, ...withoutPromise } = boxes[index]!;
      return label === focus ? boxes[index]! : withoutPromise;
    }),
  }));
  const hasFault = ([line]: typeof lines): number => Number(line!.boxes.some(({ fault }) => fault));
  const groups = [...Map.groupBy(lines, ({ row, boxes }) => JSON.stringify([row, boxes])).values()].toSorted(
    (a, b) => hasFault(b) - hasFault(a) || b.length - a.length,
  );
  const shown = groups
    .slice(0, groups.length > maxRows ? maxRows - 1 : maxRows)
    .map((group) => ({ ...group[0]!, ...(group.length > 1 && { name: `${group.length} acceptors` }) }));
  const others = groups.slice(shown.length).flat().length;
  if (others > 0)
    shown.push({
      name: `${others} others`,
      row: { isUnseen: true },
      boxes: sheet.columns.map(() => unknown),
    });
  return {
    rows: shown.map(({ name, row }) => ({ name, ...row })),
    columns: sheet.columns.map((column, index) => ({
      ...column,
      boxes: shown.map(({ boxes }) => boxes[index]!),
    })),
  };
}
