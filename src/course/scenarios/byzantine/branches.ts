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
import type { ResolutionHotStuff } from "./chained-blocks.ts";
import { resolutionBook } from "../../../protocols/pbft/index.ts";

export interface BranchesOptions extends SeededOptions {
  readonly rules: Partial<Rules>;
  /**
   * When the Byzantine leader starts its second branch: after Kurla has executed a block of the first ("too
   * late"), or while only Andheri is locked on it ("in time"). In the second case Kurla leads from view 5.
   */
  readonly second: "too late" | "in time";
}

export interface BranchesSummary {
  /** The commands that each correct replica executed, in order. */
  readonly executed: Readonly<Record<string, readonly string[]>>;
  /** Describes how two replicas diverged, or is null if they agree. */
  readonly problem: string | null;
}

const wards = committee.slice(0, 4);
/** `liar` is Bandra, the Byzantine leader. */
const [liar, kurla, andheri, dadar] = [0, 1, 2, 3] as const;
const correct = [kurla, andheri, dadar] as const;

/**
 * For each command, the blocks of the branch that carries it. Each block extends the previous one and is sent
 * only to the replicas in `to`.
 */
type BranchPlan = Readonly<
  Record<string, readonly { readonly view: View; readonly to: readonly NodeId[] }[]>
>;

const branchPlans: Readonly<Record<BranchesOptions["second"], BranchPlan>> = {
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
 * Bandra is a Byzantine HotStuff leader that forks the chain. One client submits "drains" and another submits
 * "pumps" 100 ms later, and Bandra builds a branch for each. Every message takes 10 ms.
 */
export const twoBranches: Scenario<BranchesOptions, ResolutionHotStuff, BranchesSummary> = scenario({
  name: "two-branches",
  title: "A Byzantine leader forks the chain",
  defaults: { seed: 1, rules: {}, second: "too late" },
  story(options) {
    const request = (command: string, client: number) =>
      submit(liar, { kind: "execute", client, sequence: 1, command }, milliseconds(100 * client));
    return {
      protocol: branchesProtocol(options),
      nodes: wards,
      network: steadyNetwork,
      schedule: [request("drains", 0), request("pumps", 1)],
      properties: [among(correct, sameBlocks())],
      untilTime: milliseconds(options.second === "in time" ? 600 : 220),
      summary: summarise,
    };
  },
});

function summarise({ decisions }: Run<ResolutionHotStuff>): BranchesSummary {
  const commandsExecutedBy = (ward: NodeId) =>
    decisions.flatMap(({ node, decision }) =>
      node === ward && decision.kind === "applied" ? decision.executed.map(({ command }) => command) : [],
    );
  const executed = Object.fromEntries(correct.map((ward) => [wards[ward]!, commandsExecutedBy(ward)]));
  const [first, ...later] = Object.entries(executed).flatMap(([ward, [plan]]) =>
    plan === undefined ? [] : { ward, plan },
  );
  const other = later.find(({ plan }) => plan !== first!.plan);
  if (other === undefined) return { executed, problem: null };
  const problem = `${first!.ward} executes the ${first!.plan} first, and ${other.ward} the ${other.plan}`;
  return { executed, problem };
}

/** The protocol that {@link twoBranches} runs, so that a scene can replay a single step under other rules. */
export function branchesProtocol(options: Partial<BranchesOptions> = {}): Protocol<ResolutionHotStuff> {
  const { rules, second } = { ...twoBranches.defaults, ...options };
  const protocol = hotStuff({
    group: byzantineGroup(wards.length),
    service: resolutionBook,
    tenure: second === "in time" ? 5 : 100,
    // The attack forges no votes, so signatures and certificates need not be checked.
    authentication: unauthenticated,
    rules: { ...rules, isCertified: () => true, isEntered: () => true, isAsked: () => true },
  });
  return withFaulty(protocol, { [liar]: forkingLeader(branchPlans[second]) });
}

interface AttackState {
  /** `plan` is the command of the branch being built, `last` is its latest block, and `votes` lists that block's voters. */
  readonly plan: string;
  readonly last: Block<string> | null;
  readonly votes: readonly NodeId[];
}

/** The Byzantine leader, which proposes a branch's next block as soon as the previous one has three votes, counting its own. */
const forkingLeader = (branchPlan: BranchPlan): Behaviour<ResolutionHotStuff, AttackState> => ({
  name: "lets two branches grow",
  initial: { plan: "", last: null, votes: [] },
  act(memory, { input }) {
    if (input.kind === "request") {
      const { client, sequence, command } = input.request;
      const request = { client, sequence, command, proxy: liar, seal: 0 };
      return proposeNextBlock(
        branchPlan,
        { ...memory, plan: command },
        { commands: [request], justify: genesisQC },
      );
    }
    if (input.kind !== "message" || input.message.kind !== "vote" || memory.last === null)
      return { memory, effects: [] };
    if (input.message.block !== digestOf(memory.last)) return { memory, effects: [] };
    const votes = [...memory.votes, input.from];
    if (votes.length !== 2) return { memory: { ...memory, votes }, effects: [] };
    return proposeNextBlock(branchPlan, memory, { commands: [], justify: certificateOf(memory.last) });
  },
});

function proposeNextBlock(
  branchPlan: BranchPlan,
  memory: AttackState,
  content: Pick<Block<string>, "commands" | "justify">,
): ReturnType<Behaviour<ResolutionHotStuff, AttackState>["act"]> {
  const { justify } = content;
  const next = branchPlan[memory.plan]?.find(({ view }) => view > justify.view);
  if (next === undefined) {
    // The branch is complete, so send its last certificate to the next leader, as a correct leader would.
    const signature = { signer: liar, seal: 0 };
    const newView = send(kurla, { kind: "new-view", view: justify.view + 1, justify, signature });
    return { memory: { ...memory, votes: [] }, effects: [newView] };
  }
  const block: Block<string> = { view: next.view, ...content };
  const entry = justify.view === next.view - 1 ? null : { view: next.view, signatures: [] };
  const effects = broadcast(next.to, { kind: "generic" as const, block, entry });
  return { memory: { ...memory, last: block, votes: [] }, effects };
}

/** A certified block, identified by its view. */
export interface Certified {
  readonly view: View;
}

/** The blocks of a {@link Chain}, reduced to their views. */
export interface CertifiedChain {
  readonly b2: Certified;
  readonly b1: Certified | null;
  readonly b0: Certified | null;
}

/** A learner's rules: given a chain, which block to lock and which to commit (null for none). */
export interface ChainChoices {
  readonly locks: (chain: CertifiedChain) => Certified | null;
  readonly commits: (chain: CertifiedChain) => Certified | null;
}

/**
 * Converts the choices to HotStuff rules, which throw a RangeError if the chosen block is not in the chain.
 */
export function chainRules(choices: ChainChoices): Pick<Rules, "locks" | "commits"> {
  const viewOnly = (block: Block | null): Certified | null => block && { view: block.view };
  const chooseBlock = (rule: keyof ChainChoices, { b2, b1, b0 }: Chain): Block | null => {
    const choice = choices[rule]({ b2: { view: b2.view }, b1: viewOnly(b1), b0: viewOnly(b0) });
    if (choice === null) return null;
    const found = [b2, b1, b0].find((block) => block?.view === choice.view);
    if (!found) throw new RangeError(`${rule} returned block ${choice.view}, which is not in the chain.`);
    return found;
  };
  return {
    locks(chain) {
      const block = chooseBlock("locks", chain);
      return block && certificateOf(block);
    },
    commits: (chain) => chooseBlock("commits", chain),
  };
}

/** A model that explores every delivery order of two three-block branches under the given choices. */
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
