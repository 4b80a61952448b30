/** The runs in which two clients propose different values in one fast round. */
import type { Model } from "../../../engine/check/index.ts";
import { reliableNetwork, type Run } from "../../../engine/sim/index.ts";
import { milliseconds, nodes, type NodeId } from "../../../protocols/core/index.ts";
import {
  fastPaxosModel,
  uncheckedSizes,
  type FastPaxos,
  type Rules,
} from "../../../protocols/fast-paxos/index.ts";
import { simulate } from "../../../tools/verify/index.ts";
import { submit } from "../../scenarios/schedule.ts";
import { andheri, colaba, dadar } from "../../scenarios/wards.ts";

type V = FastPaxos<string>;

const [mayor, desai, patil] = [5, 6, 7];

/** Five acceptors, of which `fast` form a fast quorum, even if that is too few to be safe. */
export function cluster(fast: number, rounds: number, rules: Partial<Rules<string>> = {}): Model<V> {
  return fastPaxosModel({
    quorums: uncheckedSizes(nodes(5), { phase1: 3, classic: 3, fast }),
    rounds,
    configuration: { rules, learners: [mayor], patience: { min: milliseconds(100), max: milliseconds(100) } },
  });
}

/**
 * Both clients propose at once. The acceptors in `nearPatil` hear of the pumps first, and the others of the drains. The
 * votes of those in `unheard` never reach the Mayor.
 */
function race(model: Model<V>, nearPatil: readonly NodeId[], unheard: readonly NodeId[] = []): Run<V> {
  return simulate({
    protocol: model.protocol,
    properties: model.properties ?? [],
    nodes: (model.nodes as string[]).slice(0, -1),
    seed: 1,
    untilTime: milliseconds(500),
    network: {
      ...reliableNetwork,
      link: (from, to) => ({
        latency: {
          kind: "constant",
          latency: milliseconds(from !== patil ? 10 : nearPatil.includes(to) ? 5 : 15),
        },
      }),
    },
    schedule: [
      submit(desai, { kind: "propose", value: "drains" }, milliseconds(40)),
      submit(patil, { kind: "propose", value: "pumps" }, milliseconds(40)),
    ],
    messageFaults: unheard.flatMap((from) =>
      ["drains", "pumps"].map(
        (value) => ({ from, to: mayor, message: { kind: "2b", round: 1, value } }) as const,
      ),
    ),
  });
}

/** With fast quorums of three, the pumps are chosen by three votes to two. */
export const mixedRace = (): Run<V> => race(cluster(3, 1), [andheri, dadar, colaba]);

/** The same votes, but the Mayor hears only one for the pumps, and proposes the drains. */
export function overturnedRace(): Run<V> {
  const followsMost = cluster(3, 2, { pick: () => ({ kind: "value", value: "drains" }) });
  return race(followsMost, [andheri, dadar, colaba], [dadar, colaba]);
}

/** With fast quorums of four, the drains are chosen, but the Mayor hears only two of their votes. */
export const halfHeardRace = (): Run<V> => race(cluster(4, 2), [andheri], [dadar, colaba]);
