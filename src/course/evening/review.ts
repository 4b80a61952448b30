/** Analyses a finished game: converts it for step-by-step playback, and checks each step against the protocol. */
import { describeTrace, type TraceEvent } from "../../engine/sim/index.ts";
import { compareBallots, formatBallot, nodes, type NodeId, type Time } from "../../protocols/core/index.ts";
import { singleDecreePhrases as phrases } from "../../protocols/single-decree/index.ts";
import { type Playback, withPicture } from "../../figures/index.ts";
import { initialCard, stepsOf, staged, Store, describeDeviation } from "../../figures/player/index.ts";
import { isRequest, refuses, type Paxos } from "./answers.ts";
import { plans, type SavedGame } from "./moves.ts";
import { replay } from "./saved.ts";
import { endingOf } from "./views.ts";
import type { GameCluster } from "./cluster.ts";

export interface Finding {
  /** The 1-based step in the playback; null if the node concerned has no lane there. */
  readonly step: number | null;
  readonly text: string;
}

export interface Review {
  readonly playback: Playback;
  /** The steps that violate the protocol. If there are none, the game was a valid run of Paxos. */
  readonly mistakes: readonly Finding[];
  /** The step from which the protocol could no longer prevent disagreement; null unless two values were chosen. */
  readonly tooLate: Finding | null;
}

/** More lanes would be illegible. */
const maxLanes = 5;

/** Short descriptions of partitions. The default narration would list every node. */
const networkEvents: Partial<Record<TraceEvent["kind"], string>> = {
  partition: "A partition splits the network into two halves.",
  heal: "The partition heals.",
};

export function review(saved: SavedGame): Review {
  const game = replay(saved);
  const { wards } = game;
  const { names, chosen } = wards;
  const { events } = wards.cluster;
  const run = {
    trace: { protocol: wards.protocol.name, seed: saved.seed, names, events },
    steps: wards.steps,
  };
  // Nobody can break a rule in a game that has none.
  const hasRules = saved.kind !== "free";
  const mistakes = hasRules ? findMistakes(wards) : [];
  const proposers = [...chosen, ...wards.tallies.values()].map(({ ballot }) => ballot.node);
  const culprits = mistakes.filter(({ isHarmless }) => !isHarmless).map(({ node }) => node);
  const voters = game.wardsOfPeople.filter((nodeId) => chosen.every((tally) => tally.voters.has(nodeId)));
  const wanted = [...proposers.slice(0, 2), ...culprits, ...proposers, ...voters];
  const shown = [...new Set([...wanted, ...nodes(names.length)])]
    .slice(0, maxLanes)
    .toSorted((a, b) => a - b);
  const store = new Store(withPicture<Paxos>(phrases, wards.protocol), names);
  // Register the values in the projector's order, so that they get the same colours.
  for (const plan of plans) store.value(plan);
  const sentences = describeTrace(run.trace, phrases, "brief");
  const lanes = new Map(shown.map((nodeId, lane) => [nodeId, lane]));
  const told = stepsOf(run, {
    store,
    phrases,
    sentences,
    lanes,
    kept: new Set(mistakes.map(({ event }) => event)),
    milestones: chosen.map(({ plan, chosenAt }) => ({ at: chosenAt!, words: `chosen: ${plan}` })),
  });
  const steps = staged(run, told, { store, phrases, lanes });
  const situations = steps.map(({ move, event }, index) => {
    const mistake = mistakes.find((mistake) => mistake.event === event)?.text;
    const text = networkEvents[events[event]!.kind] ?? move.text;
    return { moves: [{ ...move, text, to: index + 1, ...(mistake && { mistake }) }] };
  });

  const late = hasRules ? findPointOfNoReturn(wards) : null;
  return {
    playback: {
      title: late ? "At which step did it go wrong?" : "The game, message by message",
      lanes: shown.map((nodeId) => names[nodeId]!),
      others: names.length - shown.length,
      you: null,
      beginning: shown.map((nodeId) => initialCard(run, nodeId, store)),
      inFlight: [],
      situations: [...situations, { moves: [], ending: endingOf(game) }],
      cards: store.cards,
      letters: store.letters,
      values: store.values,
      ...(hasRules && { isRiddle: true }),
    },
    mistakes: mistakes.map(({ event, text }) => ({
      step: steps.findIndex((step) => step.event === event) + 1 || null,
      text: `${sentences.find(({ from }) => from === event)?.text} ${text}`,
    })),
    tooLate: late && {
      step: steps.findLastIndex(({ event }) => events[event]!.at <= late.at) + 1,
      text: late.text,
    },
  };
}

interface Mistake {
  readonly node: NodeId;
  readonly event: number;
  readonly text: string;
  /** True for a rejection, which can delay a decision but never violate safety. */
  readonly isHarmless: boolean;
}

/** The deviations from the protocol in chronological order, except that harmless ones come last. */
function findMistakes({ steps, protocol, names }: GameCluster): readonly Mistake[] {
  const found: Mistake[] = [];
  const hasWritten = new Set<NodeId>();
  for (const step of steps) {
    const { node, event, input, transition } = step;
    if (input.kind === "start" && input.persisted === null && hasWritten.delete(node))
      found.push({ node, event, text: "Paxos requires storage that survives a crash.", isHarmless: false });
    if (transition.effects.some(({ kind }) => kind === "persist")) hasWritten.add(node);
    // Not replying is indistinguishable from message loss, which the protocol tolerates.
    if (transition.effects.length === 0) continue;
    // The description omits messages that a node sends to itself, but a player may have answered its own request.
    const described =
      input.kind === "message" && input.from === node && isRequest(input.message)
        ? { ...step, node: -1 }
        : step;
    const text = describeDeviation(described, protocol, phrases, (nodeId) => names[nodeId]!);
    if (text !== null) found.push({ node, event, text, isHarmless: refuses(transition) });
  }
  return found.toSorted((a, b) => Number(a.isHarmless) - Number(b.isHarmless));
}

/** The first moment at which one value is chosen and a higher ballot proposes a different one. */
function findPointOfNoReturn({
  chosen,
  names,
}: GameCluster): { readonly at: Time; readonly text: string } | null {
  const [low, high] = chosen.slice(0, 2).toSorted((a, b) => compareBallots(a.ballot, b.ballot));
  if (low === undefined || high === undefined) return null;
  const first = `A majority has voted for the ${low.plan} at ballot ${formatBallot(low.ballot)}`;
  const second = `${names[high.ballot.node]} proposes the ${high.plan} at ballot ${formatBallot(high.ballot)}`;
  return {
    at: Math.max(low.chosenAt!, high.askedAt),
    text: `${first}, and ${second}. Acceptors compare only ballots, never values, so the protocol lets them vote again.`,
  };
}
