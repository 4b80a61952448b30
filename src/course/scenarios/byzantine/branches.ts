import {
  byzantineGroup,
  digestOf,
  unauthenticated,
  withFaulty,
  type Behaviour,
} from "../../../protocols/byzantine/index.ts";
import {
  broadcast,
  milliseconds,
  type NodeId,
  type Protocol,
  type Model,
} from "../../../protocols/core/index.ts";
import {
  genesisQC,
  hotStuff,
  hotStuffPhrases,
  sameBlocks,
  type Block,
  type Chain,
  type Rules,
  type View,
  certificateOf,
  hotStuffModel,
} from "../../../protocols/hotstuff/index.ts";
import { among } from "../../../protocols/properties/index.ts";
import type { Run } from "../../../engine/sim/index.ts";
import { send } from "../effects.ts";
import { scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { steadyNetwork, submit } from "../schedule.ts";
import { committee } from "../wards.ts";
import type { ResolutionHotStuff } from "./locked-alone.ts";
import { resolutionBook } from "./resolutions.ts";

export interface BranchesOptions extends SeededOptions {
  readonly rules: Partial<Rules>;
  /**
   * When the liar begins its second branch: after Kurla has executed a block of the first one, or before anybody but
   * Andheri is locked. In the second case Kurla leads from block 5 on.
   */
  readonly second: "too late" | "in time";
}

export interface BranchesSummary {
  /** What each correct ward has executed, in order. */
  readonly executed: Readonly<Record<string, readonly string[]>>;
  /** How two of them differ; null if they do not. */
  readonly problem: string | null;
}

const wards = committee.slice(0, 4);
const [liar, kurla, andheri, dadar] = [0, 1, 2, 3] as const;
const correct = [kurla, andheri, dadar] as const;

/** By plan, the blocks of the liar's branch: each continues the one before it, and only some wards hear of it. */
type Plot = Readonly<Record<string, readonly { readonly view: View; readonly to: readonly NodeId[] }[]>>;

const plots: Readonly<Record<BranchesOptions["second"], Plot>> = {
  "too late": {
    drains: [
      { view: 1, to: correct },
      { view: 2, to: correct },
      { view: 3, to: [kurla, andheri] },
      { view: 4, to: [kurla] },
    ],
    pumps: [5, 6, 7, 8].map((view) => ({ view, to: [andheri, dadar] })),
  },
  "in time": {
    drains: [
      { view: 1, to: correct },
      { view: 2, to: correct },
      { view: 3, to: [andheri] },
    ],
    pumps: [{ view: 4, to: correct }],
  },
};

/**
 * Bandra leads and lies: it lets a second branch grow beside the first. One client asks it for the drains, and another
 * one for the pumps 100 ms later. Each message takes 10 ms.
 */
export const twoBranches: Scenario<BranchesOptions, ResolutionHotStuff, BranchesSummary> = scenario({
  name: "two-branches",
  title: "A lying leader lets two branches grow",
  defaults: { seed: 1, rules: {}, second: "too late" },
  story(options) {
    const wish = (command: string, client: number) =>
      submit(liar, { kind: "execute", client, sequence: 1, command }, milliseconds(100 * client));
    return {
      protocol: branchesProtocol(options),
      nodes: wards,
      network: steadyNetwork,
      schedule: [wish("drains", 0), wish("pumps", 1)],
      properties: [among(correct, sameBlocks())],
      untilTime: milliseconds(options.second === "in time" ? 600 : 220),
      summary: summarise,
    };
  },
});

function summarise({ decisions }: Run<ResolutionHotStuff>): BranchesSummary {
  const plansOf = (ward: NodeId) =>
    decisions.flatMap(({ node, decision }) =>
      node === ward && decision.kind === "applied" ? decision.executed.map(({ command }) => command) : [],
    );
  const executed = Object.fromEntries(correct.map((ward) => [wards[ward]!, plansOf(ward)]));
  const [first, ...later] = Object.entries(executed).flatMap(([ward, [plan]]) =>
    plan === undefined ? [] : { ward, plan },
  );
  const other = later.find(({ plan }) => plan !== first!.plan);
  if (other === undefined) return { executed, problem: null };
  const problem = `${first!.ward} executes the ${first!.plan} first, and ${other.ward} the ${other.plan}`;
  return { executed, problem };
}

/** The protocol of {@link twoBranches}, for a ward that follows other rules in one step. */
export function branchesProtocol(options: Partial<BranchesOptions> = {}): Protocol<ResolutionHotStuff> {
  const { rules, second } = { ...twoBranches.defaults, ...options };
  const protocol = hotStuff({
    group: byzantineGroup(wards.length),
    service: resolutionBook,
    tenure: second === "in time" ? 5 : 100,
    // The liar could not forge a vote. What it can do needs no check of signatures.
    authentication: unauthenticated,
    rules: { ...rules, isCertified: () => true, isEntered: () => true, isAsked: () => true },
  });
  return withFaulty(protocol, { [liar]: branching(plots[second]) });
}

interface Memory {
  /** The branch that grows, its last block, and who has voted for that. */
  readonly plan: string;
  readonly last: Block<string> | null;
  readonly votes: readonly NodeId[];
}

/** Proposes the next block of its branch as soon as the last one has three votes, of which one is its own. */
const branching = (plot: Plot): Behaviour<ResolutionHotStuff, Memory> => ({
  name: "lets two branches grow",
  initial: { plan: "", last: null, votes: [] },
  act(memory, { input }) {
    if (input.kind === "request") {
      const { client, sequence, command } = input.request;
      const wish = { client, sequence, command, proxy: liar, seal: 0 };
      return proposed(plot, { ...memory, plan: command }, { commands: [wish], justify: genesisQC });
    }
    if (input.kind !== "message" || input.message.kind !== "vote" || memory.last === null)
      return { memory, effects: [] };
    if (input.message.block !== digestOf(memory.last)) return { memory, effects: [] };
    const votes = [...memory.votes, input.from];
    if (votes.length !== 2) return { memory: { ...memory, votes }, effects: [] };
    return proposed(plot, memory, { commands: [], justify: certificateOf(memory.last) });
  },
});

function proposed(
  plot: Plot,
  memory: Memory,
  content: Pick<Block<string>, "commands" | "justify">,
): ReturnType<Behaviour<ResolutionHotStuff, Memory>["act"]> {
  const { justify } = content;
  const next = plot[memory.plan]?.find(({ view }) => view > justify.view);
  if (next === undefined) {
    // Its turn is over: the next leader gets the certificate, as in any run.
    const signature = { signer: liar, seal: 0 };
    const newView = send(kurla, { kind: "new-view", view: justify.view + 1, justify, signature });
    return { memory: { ...memory, votes: [] }, effects: [newView] };
  }
  const block: Block<string> = { view: next.view, ...content };
  const entry = justify.view === next.view - 1 ? null : { view: next.view, signatures: [] };
  const effects = broadcast(next.to, { kind: "generic" as const, block, entry });
  return { memory: { ...memory, last: block, votes: [] }, effects };
}

/** A block that has a certificate, named by its view. */
export interface Certified {
  readonly view: View;
}

/** The blocks of {@link Chain}, without what is in them. */
export interface CertifiedChain {
  readonly b2: Certified;
  readonly b1: Certified | null;
  readonly b0: Certified | null;
}

/** For each chain, the block to lock and the block to execute; null for none. */
export interface ChainChoices {
  readonly locks: (chain: CertifiedChain) => Certified | null;
  readonly commits: (chain: CertifiedChain) => Certified | null;
}

/** Such choices as rules of the protocol. They throw a RangeError if a block is chosen that is not in the chain. */
export function chainRules(choices: ChainChoices): Pick<Rules, "locks" | "commits"> {
  const shown = (block: Block | null): Certified | null => block && { view: block.view };
  const chosen = (which: keyof ChainChoices, { b2, b1, b0 }: Chain): Block | null => {
    const choice = choices[which]({ b2: { view: b2.view }, b1: shown(b1), b0: shown(b0) });
    if (choice === null) return null;
    const found = [b2, b1, b0].find((block) => block?.view === choice.view);
    if (!found) throw new RangeError(`${which} names block ${choice.view}, which is not in the chain.`);
    return found;
  };
  return {
    locks(chain) {
      const block = chosen("locks", chain);
      return block && certificateOf(block);
    },
    commits: (chain) => chosen("commits", chain),
  };
}

/** Every order in which the messages of two branches of three blocks can arrive, with these choices. */
export function branchesModel(choices: ChainChoices): Model<ResolutionHotStuff> {
  const model = hotStuffModel({
    names: wards,
    liars: 1,
    branches: [
      [1, 2, 3],
      [4, 5, 6],
    ],
    rules: chainRules(choices),
    shows: "last",
  });
  return { ...model, properties: [among(correct, sameBlocks())], phrases: hotStuffPhrases };
}
