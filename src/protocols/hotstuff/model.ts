import { committee, family } from "../core/family.ts";
import {
  nodes,
  withNode,
  type Effect,
  type Input,
  type NodeId,
  type NodeSet,
  type Protocol,
  type StateMachine,
} from "../core/index.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { byzantineGroup, digestOf, unauthenticated } from "../byzantine/index.ts";
import { among, logAgreement } from "../properties/index.ts";
import { genesisQC, type Block, type QC, type View } from "./blocks.ts";
import { hotStuff } from "./node.ts";
import { hotStuffPhrases } from "./phrases.ts";
import { logEventIn } from "./observers.ts";
import type { HotStuff, Rules } from "./vocabulary.ts";

/** The offsets of a three-chain: three blocks in consecutive views commit the first of them. */
const chain = nodes(3);

export const hotStuffFamily = family({
  name: "hotstuff",
  title: "Chained HotStuff, with a faulty leader that extends two conflicting branches",
  knobs: [
    { name: "nodes", meaning: "replicas; the first is the leader", usual: 4, least: 4, most: 5 },
    {
      name: "faulty",
      meaning: "faulty replicas, starting with the leader; 4 nodes tolerate one",
      usual: 1,
      least: 1,
      most: 2,
    },
    {
      name: "ballots",
      meaning: "number of views; one branch uses the first three, the other the last three",
      usual: 6,
      least: 3,
      most: 9,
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
  const protocol = hotStuff({
    group,
    service: operations,
    tenure: Number.MAX_SAFE_INTEGER,
    authentication: unauthenticated,
    rules: { ...rules, isCertified: () => true, isEntered: () => true, isAsked: () => true },
  });
  return {
    protocol: underLiar(protocol, liarWith({ branches, correct, votes, shows })),
    nodes: names.slice(0, correct.length + 1),
    // The property does not record which node did what, so it is compatible with the symmetry.
    properties: [among(correct, logAgreement<V>(logEventIn))],
    sometimes: branches.map((_, index) => committed(`plan ${index + 1}`, correct)),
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
function underLiar(protocol: Protocol<V>, { hears }: Liar): Protocol<V> {
  const isKept = (effect: Effect<V>): boolean =>
    effect.kind === "send" ? effect.message.kind === "vote" : ["decide", "persist"].includes(effect.kind);
  return {
    name: `${protocol.name} with a lying leader`,
    phrases: hotStuffPhrases,
    // The faulty node's state does not have the declared type, but no property reads it.
    initial: (self) => (self === liar ? ([] as Heard as unknown as V["state"]) : protocol.initial(self)),
    step(state, input, context) {
      if (context.self === liar) {
        const { heard, effects } = hears(state as unknown as Heard, input);
        return { state: heard as unknown as V["state"], effects };
      }
      const { state: next, effects } = protocol.step(state, input, context);
      return { state: normalise(next, state), effects: effects.filter(isKept) };
    },
  };
}

/** Resets the fields that only the view timer and a leader read, so that more states are equal. */
function normalise(state: V["state"], before: V["state"]): V["state"] {
  if (state === before) return before;
  const { entry, genericQC } = state;
  const isPast = entry !== null && entry.view <= genericQC.view + 1;
  return { ...state, entry: isPast ? null : entry, published: 0, pacemaker: { timeouts: 0, backoff: 0 } };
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

interface Liar {
  readonly hears: (
    heard: Heard,
    input: Input<V>,
  ) => { readonly heard: Heard; readonly effects: readonly Effect<V>[] };
}

/** As soon as the faulty leader can form a QC, it sends all nodes every message that this QC allows. */
function liarWith({ branches, correct, votes, shows }: Attack): Liar {
  const messages = branches.flatMap((views, index) =>
    messagesFor(branchOf(views, `plan ${index + 1}`), shows),
  );
  const sayWith = (certified: string): readonly Effect<V>[] =>
    messages
      .filter(({ after }) => after === certified)
      .flatMap(({ message }) => correct.map((to) => ({ kind: "send" as const, to, message })));
  return {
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
    const { view, justify } = block;
    const entry = justify.view === view - 1 ? null : { view, signatures: [] };
    const certificate = certificateOf(block);
    const proposed: ConditionalMessage = { after: justify.block, message: { kind: "generic", block, entry } };
    if (shows === "last" && index < branch.length - 1) return [proposed];
    const blocks = branch.slice(0, index + 1);
    return [proposed, { after: certificate.block, message: { kind: "blocks", blocks, certificate } }];
  });
}
