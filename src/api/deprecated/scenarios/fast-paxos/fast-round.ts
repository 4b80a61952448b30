import { milliseconds, nodes, type NodeId, type Protocol } from "../../../../protocols/core/index.ts";
import {
  fastPaxosQuorums,
  type FastPaxos,
  type Rules,
  fastPaxosModel,
} from "../../../../protocols/fast-paxos/index.ts";
import { simulate, type Run, type Setup } from "../../../../engine/sim/index.ts";
import { exactly } from "../../../../course/scenarios/effects.ts";
import { steadyNetwork, submit } from "../../../../course/scenarios/schedule.ts";

type V = FastPaxos<string>;

const [, kurla, andheri, dadar, mayor, desai, patil] = [0, 1, 2, 3, 4, 5, 6] as const;

/** How long the coordinator (the Mayor) waits before starting the next round. */
const timeout = milliseconds(60);

const modelFor = (rules: Partial<Rules<string>>) =>
  fastPaxosModel({
    quorums: fastPaxosQuorums(nodes(4)),
    rounds: 2,
    // The coordinator is also a learner, so that it knows when to stop.
    configuration: { rules, learners: [mayor], patience: exactly(timeout) },
  });

/**
 * Fast Paxos with four acceptors. Three votes choose a value, both in fast round 1 and in classic round 2.
 */
export const fourWards = (rules: Partial<Rules<string>> = {}): Protocol<V> => modelFor(rules).protocol;

/**
 * Desai and Patil send their values directly to the four acceptors. Kurla votes for Desai's value and then
 * receives Patil's. Kurla's vote is lost on the way to the coordinator.
 */
export function secondPlan(): Run<V> {
  return play({
    plans: ["roads", "drains"],
    firstWithPatil: dadar,
    messageFaults: [{ from: kurla, to: mayor, message: { kind: "2b", round: 1, value: "roads" } }],
    untilTime: milliseconds(200),
  });
}

/**
 * Both values have votes, and the coordinator has heard from only three of the four acceptors when it times
 * out.
 */
export function halfHeardRound(): Run<V> {
  const vote = { kind: "2b", round: 1, value: "drains" } as const;
  return play({
    plans: ["drains", "roads"],
    firstWithPatil: andheri,
    messageFaults: [{ from: dadar, to: mayor, message: vote, delay: milliseconds(300) }],
    untilTime: milliseconds(400),
  });
}

interface RunOptions extends Pick<Setup<V>, "messageFaults" | "untilTime"> {
  /** The values that Desai and Patil propose. */
  readonly plans: readonly [string, string];
  /** The acceptor that receives Patil's value first. */
  readonly firstWithPatil: NodeId;
}

function play({ plans, firstWithPatil, ...setup }: RunOptions): Run<V> {
  const { protocol, nodes, properties } = modelFor({});
  const ask = (node: NodeId, value: string) => submit(node, { kind: "propose", value });
  const latency = (from: NodeId, to: NodeId): number =>
    from === patil ? (to === firstWithPatil ? 5 : 15) : 10;
  return simulate<V>({
    ...setup,
    protocol,
    // Drop the model's separate learner, since the coordinator counts the votes itself.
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
