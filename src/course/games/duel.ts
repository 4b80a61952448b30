/** The game of lesson 04, in which the player schedules the messages of two proposers so that neither succeeds. */
import { dataKey, formatBallot, milliseconds } from "../../protocols/core/index.ts";
import { doublingBackoff, fixedBackoff } from "../../protocols/single-decree/index.ts";
import {
  chosenIn,
  deliver,
  inFlight,
  names,
  refusalsIn,
  startDuel,
  values,
  wait,
  type Broadcast,
  type DuelRules,
  type DuelRun,
} from "./duel-run.ts";
import { duelSheet, inMs } from "./duel-sheet.ts";
import type { Ending, Game, Position, Round, Tap } from "./game.ts";

const refusalsToWin = 6;
const goal = `Get ${refusalsToWin} ballots refused, with no value chosen.`;
const maxDelay = milliseconds(30);
const [immediate, doubling] = [fixedBackoff({ first: 0 }), doublingBackoff({ first: milliseconds(10) })];

interface DuelRound extends Pick<Round, "id" | "title" | "briefing" | "nudge"> {
  readonly rules: DuelRules;
  /** What it says once the player has held out for as long as the goal demands or the rules allow. */
  readonly moral: Omit<Ending, "kind">;
}

export const duelRounds: readonly DuelRound[] = [
  {
    id: "immediate",
    title: "Immediate retry",
    briefing: "You are the network, and decide when each prepare and accept arrives. Replies arrive at once.",
    nudge: "An accept is refused only if a higher prepare has arrived before it.",
    rules: { retry: immediate },
    moral: {
      headline: "That is a livelock.",
      text: "You lost no message, and you are back where you began, with higher ballots. You could go on forever.",
    },
  },
  {
    id: "backoff",
    title: "Backoff",
    briefing:
      "A refused proposer now waits before it retries, twice as long each time. Tap its column to wait too.",
    nudge: "Nothing forces you to deliver an accept while its rival is backing off.",
    rules: { retry: doubling },
    moral: {
      headline: "You outwaited them.",
      text: "As their waits doubled, so did your delays. Random waits would fail too: you just wait until the timer fires.",
    },
  },
  {
    id: "bounded",
    title: `At most ${inMs(maxDelay)} ms`,
    briefing: `The waits still double, but you cannot hold a message for more than ${inMs(maxDelay)} ms.`,
    nudge: "Play as before for as long as you can, and compare each wait with your limit.",
    rules: { retry: doubling, maxDelay },
    moral: {
      headline: "The duel had to end.",
      text: "The last wait was longer than your limit, so the accept had to arrive first. A wait that doubles outgrows any limit.",
    },
  },
  {
    id: "leader",
    title: "One leader",
    briefing: "You may hold messages for as long as you like again, but only Bandra retries.",
    nudge: "Get both proposers refused, and see who comes back.",
    rules: { retry: immediate, leader: 0 },
    moral: {
      headline: "The duel had to end.",
      text: "Kurla gave way, so no prepare was left to overtake Bandra's accept. Had Bandra crashed, though, nobody would propose.",
    },
  },
];

export const duel = (): Game => ({ values, rounds: duelRounds.map(roundOf) });

function roundOf({ rules, moral, ...round }: DuelRound): Round {
  const begun = startDuel(rules);
  const caption =
    "Bandra's accept and Kurla's higher prepare are on their way. Tap a column to deliver its message to all three acceptors.";
  return { ...round, goal, start: positionOf({ run: deliver(begun, inFlight(begun)[0]!), caption }, moral) };
}

interface Step {
  readonly run: DuelRun;
  readonly caption: string;
}

type Move = Omit<Tap, "next"> & Step;

/** @param wasForced whether every tap of the previous position would have let a value be chosen. */
function positionOf({ run, caption }: Step, moral: DuelRound["moral"], wasForced = false): Position {
  const ending = endingOf(run, moral, wasForced);
  const moves = ending === undefined ? movesIn(run) : [];
  const isForced = moves.every((move) => chosenIn(move.run) !== undefined);
  return {
    key: dataKey([run.world.states, run.now]),
    sheet: () => duelSheet(run, refusalsToWin, ending !== undefined),
    caption,
    taps: moves.map((move) => {
      const { id, label, row, column } = move;
      return { id, label, row, column, next: () => positionOf(move, moral, isForced) };
    }),
    ...(ending && { ending }),
  };
}

function endingOf(run: DuelRun, moral: DuelRound["moral"], wasForced: boolean): Ending | undefined {
  const chosen = chosenIn(run);
  if (chosen === undefined)
    return refusalsIn(run).length < refusalsToWin ? undefined : { kind: "won", ...moral };
  if (wasForced) return { kind: "foiled", ...moral };
  return {
    kind: "lost",
    headline: `The ${chosen.value} are chosen.`,
    text: "You could have held out longer. Hold each accept back until a higher prepare has arrived.",
  };
}

function movesIn(run: DuelRun): readonly Move[] {
  const first = refusalsIn(run).length;
  const deliveries = inFlight(run).map((broadcast, nth): Move => {
    const { kind, ballot } = broadcast.message;
    const next = deliver(run, broadcast);
    return {
      id: `${kind} ${formatBallot(ballot)}`,
      label: `Deliver ${nameOf(broadcast)} ${formatBallot(ballot)}`,
      row: null,
      column: first + nth,
      run: next,
      caption: describeDelivery(broadcast, next),
    };
  });
  if (run.backoff === null) return deliveries;
  const { node, until } = run.backoff;
  const next = wait(run);
  const label = `Wait ${inMs(until - run.now)} ms for ${names[node]} to retry`;
  const column = first + deliveries.length;
  // Waiting comes first, so that a hint prefers it to giving up.
  return [
    { id: "wait", label, row: null, column, run: next, caption: describeWait(run, next) },
    ...deliveries,
  ];
}

const nameOf = ({ message }: Broadcast): string => `${names[message.ballot.node]}'s ${message.kind}`;

const describeJump = (run: DuelRun): string =>
  `jumps above ${formatBallot(refusalsIn(run).at(-1)!.promised)} to prepare ${formatBallot(run.broadcasts.at(-1)!.message.ballot)}`;

function describeDelivery({ message }: Broadcast, after: DuelRun): string {
  const [owner, ballot] = [names[message.ballot.node], formatBallot(message.ballot)];
  const [lower, higher] = inFlight(after);
  if (message.kind === "prepare")
    return `The acceptors promise ${ballot}, so ${formatBallot(lower!.message.ballot)} can no longer win. ${owner} sends its accept.`;
  if (chosenIn(after) !== undefined)
    return `The acceptors have promised nothing above ${ballot}, so they vote for the ${message.value}.`;
  if (after.backoff !== null)
    return `${owner} is refused, and backs off for ${inMs(after.backoff.until - after.now)} ms.`;
  return `${owner} is refused, and ${higher === undefined ? "may not retry" : describeJump(after)}.`;
}

function describeWait(before: DuelRun, after: DuelRun): string {
  const [held, waiter] = [nameOf(inFlight(before)[0]!), names[before.backoff!.node]];
  const delay = `${inMs(after.now - before.now)} ms`;
  return chosenIn(after) === undefined
    ? `You hold ${held} for ${delay}. ${waiter} then ${describeJump(after)}.`
    : `After ${delay}, ${held} has to arrive. ${waiter} is still waiting, so the acceptors vote.`;
}
