import { milliseconds } from "../../../../protocols/core/index.ts";
import { agreement } from "../../../../protocols/properties/index.ts";
import type { SingleDecree } from "../../../../protocols/single-decree/index.ts";
import type { Run } from "../../../../engine/sim/index.ts";
import { cutLinks, reconnect, separate } from "../../../../course/scenarios/schedule.ts";
import { andheri, bandra, kurla } from "../../../../course/scenarios/wards.ts";
import { propose } from "../../../../course/scenarios/paxos/committee.ts";
import { firstBallot, runPaxos } from "../../../../course/scenarios/paxos/failures.ts";

type V = SingleDecree<string>;

/**
 * Bandra collects promises from a majority and is then partitioned. Hearing nothing, Kurla also collects
 * promises from a majority, so both believe that they lead.
 */
export function twoLeaders(): Run<V> {
  return runPaxos({
    schedule: [
      propose(bandra, "drains"),
      separate("flood", [[bandra], [kurla, andheri]], milliseconds(21)),
      propose(kurla, "pumps", milliseconds(30)),
      reconnect("flood", milliseconds(55)),
    ],
    // Check only agreement, so that the run continues until two nodes have decided differently.
    properties: [agreement()],
  });
}

/**
 * Bandra times out and starts ballot 2:0, and then Kurla's promise for ballot 1:0 arrives. Meanwhile "pumps"
 * has been chosen on the other side of a partition.
 */
export function latePromise(): Run<V> {
  return runPaxos({
    schedule: [
      cutLinks("flood", [bandra, andheri], [bandra, andheri]),
      propose(bandra, "drains"),
      propose(andheri, "pumps", milliseconds(12)),
      reconnect("flood", milliseconds(155)),
    ],
    messageFaults: [
      {
        from: kurla,
        to: bandra,
        message: { kind: "promise", ballot: firstBallot, accepted: null },
        delay: milliseconds(115),
      },
    ],
  });
}
