import { committee, family } from "../core/family.ts";
import {
  choose,
  nodes,
  withNode,
  type Context,
  type Effect,
  type Input,
  type NodeId,
  type NodeSet,
  type Protocol,
  type StateMachine,
} from "../core/index.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { byzantineGroup, digestOf, unauthenticated, type Group } from "../byzantine/index.ts";
import { among, logAgreement } from "../properties/index.ts";
import { genesisQC, type Block, type QC, type View } from "./blocks.ts";
import { hotStuff } from "./node.ts";
import { forkPhrases, hotStuffPhrases } from "./phrases.ts";
import { logEventIn } from "./observers.ts";
import type { HotStuff, Rules } from "./vocabulary.ts";

/** The offsets of a three-chain: three blocks in consecutive views commit the first of them. */
const chain = nodes(3);

export const hotStuffFamily = family({
  name: "hotstuff",
  title: "Chained HotStuff, with a faulty leader that extends two conflicting branches",
  knobs: [
    { name: "nodes", meaning: "replicas; the first is the leader", byDefault: 4, min: 4, max: 5 },
    {
      name: "faulty",
      meaning: "faulty replicas, starting with the leader; 4 nodes tolerate one",
      byDefault: 1,
      min: 1,
      max: 2,
    },
    {
      name: "ballots",
      meaning: "number of views; one branch uses the first three, the other the last three",
      byDefault: 6,
      min: 3,
      max: 9,
    },
  ],
  model({ nodes, faulty, ballots: views }) {
    const branches = [chain.map((index) => index + 1), chain.map((index) => views - 2 + index)];
    const model = hotStuffModel({ names: committee.slice(0, nodes), liars: faulty, branches });
    return { ...model, phrases: hotStuffPhrases };
  },
});

type V = Planning;

export interface HotStuffBounds {
  /** The names of the nodes; the first leads all views. */
  readonly names: readonly string[];
  /** The number of faulty nodes. They are the leader and then those with the highest ids. */
  readonly liars: number;
  /**
   * The branches that the leader builds on the genesis block. Each is the list of the views of its blocks, parent first.
   */
  readonly branches: readonly (readonly View[])[];
  readonly rules?: Partial<Rules>;
  /** The blocks whose QC the leader also sends on its own, without a child block. By default all. */
  readonly shows?: "all" | "last";
}

const operations: StateMachine<readonly string[], string, string> = {
  name: "plans",
  initial: [],
  apply: (carried, operation) => ({ state: [...carried, operation], result: operation }),
};

/**
 * A model of Chained HotStuff with a faulty leader, which extends several branches at once and sends every possible
 * message about their blocks to all nodes. The messages arrive in any order, any number of times, or never.
 *
 * The leader cannot forge votes, so a QC exists only once enough nodes have voted, but the model does not check that
 * nodes verify signatures. A view begins whenever the faulty leader says so, and no correct node ever leads, which
 * affects only liveness.
 */
export function hotStuffModel(bounds: HotStuffBounds): Model<V> {
  const { names, liars, branches, rules = {}, shows = "all" } = bounds;
  const group = byzantineGroup(names.length);
  const votes = group.quorum - liars;
  const correct = nodes(names.length - liars + 1).filter((node) => node !== liar);
  return {
    protocol: underLiar(group, rules, liarWith({ branches, correct, votes, shows })),
    nodes: names.slice(0, correct.length + 1),
    // The property does not record which node did what, so it is compatible with the symmetry.
    properties: [among(correct, logAgreement<V>(logEventIn))],
    sometimes: branches.map((_, index) => committed(`command ${index + 1}`, correct)),
    // Any message may be redelivered, so a state need not record which ones have arrived, only their effects.
    network: { kind: "set" },
    // No message ever leaves this network, so looking for dead messages would save nothing.
    deadMessages: "kept",
    timers: "off",
    symmetry: { nodes: correct, idsUnder: ["signer", "voters"] },
    within: {
      name: `the leader lets ${branches.length} branches grow, in views ${branches.map((views) => views.join(", ")).join(" and ")}`,
    },
  };
}

/**
 * Replaces the leader with the faulty one. Of the messages of correct nodes, only the votes are kept. Their `persist` effects are
 * kept too, so that a run shows their locks.
 */
function underLiar<Memory>(
  group: Group,
  rules: Partial<Rules>,
  { initial, hears }: Liar<Memory>,
): Protocol<V> {
  const protocol = hotStuff({
    group,
    service: operations,
    tenure: Number.MAX_SAFE_INTEGER,
    authentication: unauthenticated,
    rules: { ...rules, isCertified: () => true, isEntered: () => true, isAsked: () => true },
  });
  const isKept = (effect: Effect<V>): boolean =>
    effect.kind === "send" ? effect.message.kind === "vote" : ["decide", "persist"].includes(effect.kind);
  return {
    name: `${protocol.name} with a lying leader`,
    phrases: hotStuffPhrases,
    // The faulty node's state does not have the declared type, but no property reads it.
    initial: (self) => (self === liar ? (initial as unknown as V["state"]) : protocol.initial(self)),
    step(state, input, context) {
      if (context.self === liar) {
        const { heard, effects } = hears(state as unknown as Memory, input, context);
        return { state: heard as unknown as V["state"], effects };
      }
      const { state: next, effects } = protocol.step(state, input, context);
      return { state: normalise(next, state), effects: effects.filter(isKept) };
    },
  };
}

/** Resets the fields that only the timers and a leader read, so that more states are equal. */
function normalise(state: V["state"], before: V["state"]): V["state"] {
  if (state === before) return before;
  const { entry, genericQC } = state;
  const isPast = entry !== null && entry.view <= genericQC.view + 1;
  return {
    ...state,
    entry: isPast ? null : entry,
    published: 0,
    votedFor: null,
    pacemaker: { timeouts: 0, backoff: 0 },
  };
}

const committed = (operation: string, correct: readonly NodeId[]): Sometimes<V> => ({
  name: `“${operation}” is committed`,
  event: (node, event) =>
    correct.includes(node) &&
    event.kind === "decide" &&
    event.decision.kind === "applied" &&
    event.decision.commands.some(({ command }) => command === operation),
});

type Planning = HotStuff<readonly string[], string, string>;

/** The faulty node that leads every view. */
const liar: NodeId = 0;

/** The parameters of the faulty leader's attack. */
interface Attack {
  /** The branches that start at the genesis block. Each is the list of the views of its blocks, parent first. */
  readonly branches: readonly (readonly View[])[];
  readonly correct: readonly NodeId[];
  /** The number of correct votes that complete a QC, given that all faulty nodes vote. */
  readonly votes: number;
  /** The blocks whose QC it also sends without a child block: all, or only the last of each branch. */
  readonly shows: "all" | "last";
}

/** The nodes that have voted for each block, or null once it has a QC. Sorted by block. */
type Heard = readonly { readonly block: string; readonly voters: NodeSet | null }[];

interface Liar<Memory> {
  readonly initial: Memory;
  readonly hears: (
    heard: Memory,
    input: Input<V>,
    context: Context,
  ) => { readonly heard: Memory; readonly effects: readonly Effect<V>[] };
}

/** As soon as the faulty leader can form a QC, it sends all nodes every message that this QC allows. */
function liarWith({ branches, correct, votes, shows }: Attack): Liar<Heard> {
  const messages = branches.flatMap((views, index) =>
    messagesFor(branchOf(views, `command ${index + 1}`), shows),
  );
  const sayWith = (certified: string): readonly Effect<V>[] =>
    messages
      .filter(({ after }) => after === certified)
      .flatMap(({ message }) => correct.map((to) => ({ kind: "send" as const, to, message })));
  return {
    initial: [],
    hears(heard, input) {
      if (input.kind === "start") return { heard, effects: sayWith(genesisQC.block) };
      if (input.kind !== "message" || input.message.kind !== "vote") return { heard, effects: [] };
      const { block } = input.message;
      const known = heard.find((tally) => tally.block === block) ?? { block, voters: [] };
      if (known.voters === null) return { heard, effects: [] };
      const voters = withNode(known.voters, input.from);
      const isEnough = voters.length >= votes;
      const tally = { block, voters: isEnough ? null : voters };
      return {
        heard: [...heard.filter((other) => other !== known), tally].sort((a, b) =>
          a.block < b.block ? -1 : 1,
        ),
        effects: isEnough ? sayWith(block) : [],
      };
    },
  };
}

interface ConditionalMessage {
  /** The block that must have a QC before the message can be sent. */
  readonly after: string;
  readonly message: V["message"];
}

/** A QC without signatures, so that each block has only one possible QC. */
export const certificateOf = (block: Block): QC => ({
  view: block.view,
  block: digestOf(block),
  signatures: [],
});

/** Builds a branch. Only its first block has a command, which distinguishes it from the other branches. */
function branchOf(views: readonly View[], command: string): readonly Block<string>[] {
  let justify = genesisQC;
  return views.map((view, index) => {
    const request = { client: 0, sequence: 0, command, proxy: liar, seal: 0 };
    const block: Block<string> = { view, commands: index === 0 ? [request] : [], justify };
    justify = certificateOf(block);
    return block;
  });
}

/** The messages for a branch: the proposal of each block and, for lagging nodes, the chain up to that block with its QC. */
function messagesFor(
  branch: readonly Block<string>[],
  shows: Attack["shows"],
): readonly ConditionalMessage[] {
  return branch.flatMap((block, index) => {
    const certificate = certificateOf(block);
    const proposed: ConditionalMessage = { after: block.justify.block, message: proposalOf(block) };
    if (shows === "last" && index < branch.length - 1) return [proposed];
    const blocks = branch.slice(0, index + 1);
    return [proposed, { after: certificate.block, message: { kind: "blocks", blocks, certificate } }];
  });
}

function proposalOf(block: Block<string>): V["message"] {
  const { view, justify } = block;
  return { kind: "generic", block, entry: justify.view === view - 1 ? null : { view, signatures: [] } };
}

/**
 * Like {@link hotStuffModel} with four nodes, except that the leader chooses the shape of the fork: where the two branches part,
 * which of them each block extends, and in which view. In exchange, it proposes one block at a time, and only to a bare quorum.
 */
export function forkingLeaderModel(rules: Partial<Rules>, { blocks }: { readonly blocks: number }): Model<V> {
  const correct = [1, 2, 3];
  return {
    protocol: {
      ...underLiar(byzantineGroup(4), rules, forkingLeader(blocks)),
      name: "HotStuff with a faulty leader",
      phrases: forkPhrases,
    },
    nodes: committee.slice(0, 4),
    properties: [
      among(
        correct,
        logAgreement<V>(logEventIn, (slot) => `at position ${slot + 1} of its log`),
      ),
    ],
    sometimes: sides.map(({ command }) => committed(`${command} 1`, correct)),
    network: { kind: "fifo" },
    timers: "off",
    within: {
      name: `two branches with up to ${blocks} blocks in all, proposed one at a time and skipping views at most once per branch, to quorums that share one correct replica`,
    },
  };
}

/** Each branch is proposed to a replica of its own, and to the one that both quorums share. */
const sides = [
  { command: "drains", replica: 1 },
  { command: "pumps", replica: 3 },
] as const;
const sharedReplica: NodeId = 2;

/**
 * The views that may time out before the second branch begins, and then again before the first resumes. The block after a pause is
 * empty, and the views around it sort differently as strings.
 */
const pause = 100;

type Branch = readonly Block<string>[];

interface Fork {
  /** The chain from genesis on each side, which is empty until that side has a block of its own. */
  readonly branches: readonly Branch[];
  readonly proposed: number;
  /** The number of votes that the latest block still needs. */
  readonly missing: number;
}

/** Every block that may come next. The second branch starts after the first, from genesis or from one of its blocks. */
function nextBlocks({ branches }: Fork) {
  const used = [...new Set(branches.flat().map(({ view }) => view))].sort((a, b) => b - a);
  const latest = used[0] ?? 0;
  return branches.flatMap((own, side) => {
    const isNew = side === 1 && own.length === 0;
    const chains = isNew ? branches[0]!.map((_, length, first) => first.slice(0, length)) : [own];
    return chains.flatMap((chain) => {
      const justify = chain.length === 0 ? genesisQC : certificateOf(chain.at(-1)!);
      const command = `${sides[side]!.command} ${chain.length + 1}`;
      const commands = [{ client: side, sequence: chain.length, command, proxy: liar, seal: 0 }];
      const views = [latest + 1, ...used.filter((view) => view > justify.view)];
      const blocks = views.map((view) => ({ view, commands, justify }));
      if (isNew || (justify.view < pause && latest > pause))
        blocks.push({ view: latest + pause, commands: [], justify });
      return blocks.map((block) => {
        const content = block.commands.length > 0 ? command : `an empty block in place of ${command}`;
        return { name: `${content} in view ${block.view}`, side, isNew, chain, block };
      });
    });
  });
}

/** Sends a chain with its last QC to the replica on one side. */
function reveal(blocks: Branch, side: number): readonly Effect<V>[] {
  if (blocks.length === 0) return [];
  const certificate = certificateOf(blocks.at(-1)!);
  return [{ kind: "send", to: sides[side]!.replica, message: { kind: "blocks", blocks, certificate } }];
}

/** Whenever a block is certified, the leader either proposes another, or stops and reveals both branches. */
const forkingLeader = (maxBlocks: number): Liar<Fork> => ({
  initial: { branches: [[], []], proposed: 0, missing: 0 },
  hears(fork, input, context) {
    const { branches, proposed, missing } = fork;
    if (missing > 1) return { heard: { ...fork, missing: missing - 1 }, effects: [] };
    const options = proposed < maxBlocks ? nextBlocks(fork) : [];
    const names = options.map(({ name }) => name);
    const next = options[input.kind === "start" ? 0 : names.indexOf(choose(context, [...names, "stop"]))];
    if (next === undefined) return { heard: { ...fork, missing: 0 }, effects: branches.flatMap(reveal) };
    const { side, isNew, chain, block } = next;
    const voters = [sides[side]!.replica, sharedReplica];
    return {
      heard: {
        branches: branches.with(side, [...chain, block]),
        proposed: proposed + 1,
        missing: voters.length,
      },
      effects: [
        ...(isNew ? reveal(chain, side) : []),
        ...voters.map((to) => ({ kind: "send" as const, to, message: proposalOf(block) })),
      ],
    };
  },
});
