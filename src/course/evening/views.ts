/** The views of a game. Browsers receive nothing else, so this module alone decides what is hidden from whom. */
import { formatBallot, type NodeId } from "../../protocols/core/index.ts";
import type { Ending, Fact } from "../../figures/index.ts";
import type { Sheet } from "../../figures/sheet/index.ts";
import { formatList } from "../../text/index.ts";
import type { InboxItem, Game, Phase } from "./evening.ts";
import { beliefs, type Answer, type GameKind, type SavedGame } from "./moves.ts";
import { scenesOf, type Scene } from "./scenes.ts";
import { hiddenSheet, revealedSheet } from "./sheet.ts";

interface Common {
  readonly kind: GameKind;
  readonly phase: Phase;
  readonly majority: number;
  /** Null until the instructor reveals the result. */
  readonly result: Result | null;
}

interface Result {
  readonly ending: Ending;
  readonly run: SavedGame;
  readonly scenes: readonly Scene[];
}

/** What the player of one node may see. `notebook` holds the node's state, and `call` the message to answer. */
export interface NodeView extends Common {
  readonly name: string;
  readonly wards: number;
  readonly isDown: boolean;
  readonly isLiar: boolean;
  readonly hasLostDisk: boolean;
  readonly notebook: readonly Fact[];
  readonly call: AskedCall | null;
  /** The number of further messages in the inbox. */
  readonly waiting: number;
  readonly belief: string | null;
}

export interface AskedCall {
  readonly number: number;
  readonly from: string;
  readonly text: string;
  readonly answers: readonly (readonly [Answer, words: string])[];
}

interface NodeStatus {
  readonly name: string;
  readonly hasPerson: boolean;
  readonly isDown: boolean;
  readonly isCalled: boolean;
  readonly hasLostDisk: boolean;
  /** The vote on its disk. */
  readonly vote: string | null;
}

/** What the projector and the instructor see. The projector gets no votes or guesses until the result is revealed. */
export interface BoardView extends Common {
  /** The index of the scene that the replay shows; null while it shows the result. */
  readonly scene: number | null;
  /** The votes as far as the viewer may see them, or as far as the replay has come. */
  readonly sheet: Sheet;
  readonly people: number;
  readonly answered: number;
  readonly believers: number;
  readonly isFlooded: boolean;
  readonly isLossy: boolean;
  readonly isFull: boolean;
  readonly wards: readonly NodeStatus[];
  readonly tallies: readonly { readonly ballot: string; readonly plan: string; readonly votes: number }[];
  readonly beliefs: readonly (readonly [belief: string, count: number])[];
}

/** Every phone asks for the scenes of a finished game, which no later move can change. */
const scenesByGame = new WeakMap<Game, readonly Scene[]>();

function resultOf(game: Game): Result {
  const scenes = scenesByGame.get(game) ?? scenesOf(game.wards);
  scenesByGame.set(game, scenes);
  return { ending: endingOf(game), run: game.saved, scenes };
}

function common(game: Game): Common {
  const { phase, setup, wards } = game;
  const result = phase === "told" ? resultOf(game) : null;
  return { kind: setup.kind, phase, majority: wards.majority, result };
}

export function endingOf({ wards }: Game): Ending {
  const chosen = wards.chosen.map(({ plan }) => `the ${plan}`);
  const list = formatList(chosen);
  if (chosen.length === 0) return { verdict: "undecided", text: "No value was chosen." };
  if (chosen.length === 1) return { verdict: "good", text: `One value was chosen: ${list}.` };
  return { verdict: "broken", text: `${chosen.length === 2 ? "Two" : "Three"} values were chosen: ${list}.` };
}

export function nodeView(game: Game, seat: number): NodeView {
  const nodeId = game.wardAt(seat);
  const [call, ...more] = game.phase === "playing" ? game.calls[nodeId]! : [];
  return {
    ...common(game),
    name: game.wards.names[nodeId]!,
    wards: game.setup.wards,
    isDown: !game.wards.cluster.host(nodeId).isUp,
    isLiar: game.liars.has(nodeId),
    hasLostDisk: game.wards.lostDisks.has(nodeId),
    notebook: nodeFacts(game, nodeId),
    call: call === undefined ? null : describeRequest(game, call),
    waiting: more.length,
    belief: game.beliefs.get(seat) ?? null,
  };
}

function nodeFacts({ wards, setup }: Game, nodeId: NodeId): readonly Fact[] {
  const { disk, state } = wards.cluster.host(nodeId);
  const { promised = null, accepted = null } = disk?.acceptor ?? {};
  const hasBallots = setup.kind !== "free";
  const facts = {
    promised: hasBallots && (promised === null ? "nothing" : formatBallot(promised)),
    "voted for": accepted
      ? `${accepted.value}${hasBallots ? ` at ${formatBallot(accepted.ballot)}` : ""}`
      : "nothing",
    "as a proposer, you want": state?.proposer.task?.value,
    "a majority voted for": state?.learner.learned?.value,
  };
  return Object.entries(facts).flatMap(([name, value]) => (value ? [[name, value] as const] : []));
}

/** Words a message and its answers for the player, without giving away which answer is correct. */
function describeRequest(game: Game, { number, sent }: InboxItem): AskedCall {
  const { message, node } = sent;
  const possible = game.answersTo(sent);
  const ballot = formatBallot(message.ballot);
  const call = (from: string, text: string, words: Partial<Record<Answer, string>>): AskedCall => {
    const all = { yes: "", hide: "", no: "Refuse", silent: "Ignore", ...words };
    return { number, from, text, answers: [...possible.keys()].map((answer) => [answer, all[answer]]) };
  };
  const sender = node === sent.to ? "From yourself, as a proposer" : `From ${game.wards.names[node]}`;
  if (message.kind === "accept") {
    const at = game.setup.kind === "free" ? "" : `, ballot ${ballot}`;
    return call(sender, `“Vote for the ${message.value}${at}.”`, { yes: "Vote for it" });
  }
  if (message.kind === "prepare") {
    return call(sender, `“Do you promise ballot ${ballot}? What have you voted for?”`, {
      yes: possible.has("hide") ? "Promise, and report my vote" : "Promise: I have not voted",
      hide: "Promise, and hide my vote",
    });
  }
  const { phase, task } = possible.get("yes")!.state.proposer;
  const reported = phase.kind === "accepting" ? phase.value : "";
  return call(
    "You are the proposer",
    `A majority has promised your ballot ${ballot}. The highest-ballot vote reported to you is for the ${reported}.`,
    { yes: `Propose the ${reported}`, hide: `Propose my own value, the ${task!.value}` },
  );
}

export function boardView(
  game: Game,
  viewer: "projector" | "instructor",
  scene: number | null = null,
): BoardView {
  const { wards, people, answered } = game;
  const isRevealed = viewer === "instructor" || game.phase === "told";
  const playerNodes = new Set(game.wardsOfPeople);
  const tallies = isRevealed ? [...wards.tallies.values()] : [];
  const guesses = [...game.beliefs.values()];
  return {
    ...common(game),
    scene,
    sheet: isRevealed ? revealedSheet(game, scene) : hiddenSheet(game),
    people,
    answered,
    believers: guesses.length,
    isFlooded: wards.isFlooded,
    isLossy: wards.isLossy,
    isFull: game.isFull,
    wards: wards.cluster.hosts.map(({ node, isUp, disk }) => ({
      name: wards.names[node]!,
      hasPerson: playerNodes.has(node),
      isDown: !isUp,
      isCalled: game.phase === "playing" && game.calls[node]!.length > 0,
      hasLostDisk: wards.lostDisks.has(node),
      vote: (isRevealed && disk?.acceptor.accepted?.value) || null,
    })),
    tallies: tallies.map(({ ballot, plan, voters }) => ({
      ballot: formatBallot(ballot),
      plan,
      votes: voters.size,
    })),
    beliefs: beliefs
      .filter((belief) => isRevealed && guesses.includes(belief))
      .map((belief) => [belief, guesses.filter((guess) => guess === belief).length]),
  };
}
