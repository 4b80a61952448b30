import { milliseconds, nodes, type NodeId, type Protocol } from "../../../protocols/core/index.ts";
import {
  fastPaxosQuorums,
  type FastPaxos,
  type Rules,
  fastPaxosModel,
} from "../../../protocols/fast-paxos/index.ts";
import { simulate, type Run, type Setup } from "../../../engine/sim/index.ts";
import { exactly } from "../effects.ts";
import { steadyNetwork, submit } from "../schedule.ts";

type V = FastPaxos<string>;

const [, kurla, andheri, dadar, mayor, desai, patil] = [0, 1, 2, 3, 4, 5, 6] as const;

/** The Mayor waits for so long, and then begins the next round. */
const patience = milliseconds(60);

const modelFor = (rules: Partial<Rules<string>>) =>
  fastPaxosModel({
    quorums: fastPaxosQuorums(nodes(4)),
    rounds: 2,
    // The Mayor learns, too, so that he knows when to stop.
    configuration: { rules, learners: [mayor], patience: exactly(patience) },
  });

/** Fast Paxos among four wards. Three votes choose a plan in the fast round 1, and also in the classic round 2. */
export const fourWards = (rules: Partial<Rules<string>> = {}): Protocol<V> => modelFor(rules).protocol;

/**
 * Desai and Patil send their plans straight to the four wards. Kurla votes for Desai's, and then gets Patil's. The Mayor does
 * not hear of Kurla's first vote.
 */
export function secondPlan(): Run<V> {
  return play({
    plans: ["roads", "drains"],
    firstWithPatil: dadar,
    messageFaults: [{ from: kurla, to: mayor, message: { kind: "2b", round: 1, value: "roads" } }],
    untilTime: milliseconds(200),
  });
}

/** Both plans have votes, and the Mayor has heard from three of the four wards when his patience ends. */
export function halfHeardRound(): Run<V> {
  const vote = { kind: "2b", round: 1, value: "drains" } as const;
  return play({
    plans: ["drains", "roads"],
    firstWithPatil: andheri,
    messageFaults: [{ from: dadar, to: mayor, message: vote, delay: milliseconds(300) }],
    untilTime: milliseconds(400),
  });
}

interface Evening extends Pick<Setup<V>, "messageFaults" | "untilTime"> {
  /** Of Desai and of Patil. */
  readonly plans: readonly [string, string];
  /** The ward that gets Patil's plan first. */
  readonly firstWithPatil: NodeId;
}

function play({ plans, firstWithPatil, ...setup }: Evening): Run<V> {
  const { protocol, nodes, properties } = modelFor({});
  const ask = (node: NodeId, value: string) => submit(node, { kind: "propose", value });
  const latency = (from: NodeId, to: NodeId): number =>
    from === patil ? (to === firstWithPatil ? 5 : 15) : 10;
  return simulate<V>({
    ...setup,
    protocol,
    // Without the clerk: the Mayor counts the votes himself.
    nodes: (nodes as readonly string[]).slice(0, -1),
    seed: 1,
    network: {
      ...steadyNetwork,
      link: (from, to) => ({ latency: { kind: "constant", latency: milliseconds(latency(from, to)) } }),
    },
    schedule: [ask(desai, plans[0]), ask(patil, plans[1])],
    properties: properties ?? [],
  });
}
