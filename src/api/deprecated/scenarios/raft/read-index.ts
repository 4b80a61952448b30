import { milliseconds, nodes, type Time } from "../../../../protocols/core/index.ts";
import { accountBook, checkLinearizability } from "../../../../protocols/properties/index.ts";
import { raft } from "../../../../protocols/raft/index.ts";
import { wardLedger, type LedgerCommand } from "../../../../protocols/services/index.ts";
import { simulate, type Run, type Scheduled } from "../../../../engine/sim/index.ts";
import { clientRequest, openFund, pay } from "../../../../course/scenarios/multi-paxos/ward-log.ts";
import {
  firstSeed,
  scenario,
  type Scenario,
  type SeededOptions,
} from "../../../../course/scenarios/scenario.ts";
import { fiveMilliseconds, partition, submit } from "../../../../course/scenarios/schedule.ts";
import { andheri, bandra, committee, kurla } from "../../../../course/scenarios/wards.ts";
import { letLead, type WardRaft } from "../../../../course/scenarios/raft/ward-raft.ts";
import { raftHistory, type WardRaftRules } from "./maintenance.ts";

const titles = { log: "Reads through the log", ReadIndex: "Reads with ReadIndex", "own copy": "Local reads" };

export interface ReadIndexOptions extends SeededOptions {
  /**
   * How reads are served. With `own copy` the leader answers at once, without confirming that it still leads.
   */
  readonly by: "log" | "ReadIndex" | "own copy";
  /** Whether Bandra, the leader, is partitioned for a while. */
  readonly isCutOff: boolean;
}

export interface ReadIndexSummary {
  readonly history: ReturnType<typeof raftHistory>;
  readonly isLinearizable: boolean;
  /** The number of reads answered, over all servers. */
  readonly answered: number;
  /** The number of reads that Bandra answered while it was partitioned. */
  readonly answeredInFlood: number;
  /** The extra messages per answered read, measured while there are no payments. `writesPerRead` is the same for disk writes. */
  readonly messagesPerRead: number;
  readonly writesPerRead: number;
}

export const readIndexMoments = {
  begin: milliseconds(900),
  /** The start of a period without payments. */
  quiet: milliseconds(1_050),
  /** Bandra is partitioned from the others. */
  flood: milliseconds(1_250),
  ebb: milliseconds(1_900),
  end: milliseconds(2_200),
} as const;

/**
 * Raft on three servers. Every 30 ms one client reads the fund's balance at Bandra, the leader, and another reads it at Kurla. A
 * read can be stale only if the others commit a payment before Bandra notices that it is partitioned, so seeds are tried from
 * `seed` upwards until that happens.
 */
export const bmcReadIndex: Scenario<ReadIndexOptions, WardRaft, ReadIndexSummary> = scenario({
  name: "bmc-read-index",
  title: "Reads without an entry in the log",
  defaults: { seed: 2, by: "ReadIndex", isCutOff: true },
  story(options) {
    const { by } = options;
    const seed = options.isCutOff ? findStaleReadSeed(options.seed) : options.seed;
    const run = play({ ...options, seed }, reads(by));
    const runWithoutReads = play({ ...options, seed }, []);
    const { quiet, flood: partitionAt, ebb: healAt } = readIndexMoments;
    const history = raftHistory(run.trace);
    const answers = run.decisions.filter(
      ({ decision }) =>
        (decision.kind === "answered" || decision.kind === "read") && decision.client >= firstReader,
    );
    const isInQuietPeriod = ({ at }: { readonly at: Time }): boolean => at >= quiet && at < partitionAt;
    const quietReads = answers.filter(isInQuietPeriod).length;
    const costPerRead = (kind: "send" | "persist"): number => {
      const [withReads, withoutReads] = [run, runWithoutReads].map(
        ({ trace }) => trace.events.filter((event) => event.kind === kind && isInQuietPeriod(event)).length,
      );
      return Math.round((10 * (withReads! - withoutReads!)) / quietReads) / 10;
    };
    return {
      title: titles[by],
      run,
      summary: {
        history,
        isLinearizable: isLinearizable(run),
        answered: answers.length,
        answeredInFlood: answers.filter(({ node, at }) => node === bandra && at > partitionAt && at < healAt)
          .length,
        messagesPerRead: costPerRead("send"),
        writesPerRead: costPerRead("persist"),
      },
    };
  },
});

function play(
  { seed, by, isCutOff }: ReadIndexOptions,
  readRequests: readonly Scheduled<WardRaft>[],
): Run<WardRaft> {
  const { flood: partitionAt, ebb: healAt } = readIndexMoments;
  const rules: WardRaftRules = by === "own copy" ? { isStillLeader: () => true } : {};
  return simulate<WardRaft>({
    protocol: raft({ members: nodes(3), service: wardLedger, rules }),
    nodes: committee.slice(0, 3),
    seed,
    network: fiveMilliseconds,
    schedule: [
      letLead(milliseconds(700), bandra, kurla),
      letLead(milliseconds(700), bandra, andheri),
      ...payments,
      ...readRequests,
      ...(isCutOff ? partition("partition", [[bandra], [kurla, andheri]], partitionAt, healAt) : []),
    ],
    untilTime: readIndexMoments.end,
  });
}

const findStaleReadSeed = (first: number): number =>
  firstSeed(
    first,
    100,
    "a stale read at Bandra",
    (seed) => !isLinearizable(play({ seed, by: "own copy", isCutOff: true }, reads("own copy"))),
  );

const isLinearizable = ({ trace }: Run<WardRaft>): boolean =>
  checkLinearizability(raftHistory(trace), accountBook).kind === "linearizable";

/** Each payment has its own client, which waits until the payment completes. */
const payments: readonly Scheduled<WardRaft>[] = [900, 1_000, 1_440, 1_600, 1_800].map((ms, client) =>
  submit(kurla, clientRequest(client, client === 0 ? openFund(50) : pay(5)), milliseconds(ms)),
);

const firstReader = 10;

function reads(by: ReadIndexOptions["by"]): readonly Scheduled<WardRaft>[] {
  const from = readIndexMoments.begin + milliseconds(50);
  const every = milliseconds(30);
  const count = Math.floor((readIndexMoments.end - milliseconds(50) - from) / every);
  const command: LedgerCommand = { kind: "balance", account: "fund" };
  return [bandra, kurla].flatMap((node) =>
    Array.from({ length: count }, (_, sequence) =>
      submit(
        node,
        { kind: by === "log" ? "execute" : "read", client: firstReader + node, sequence, command },
        from + sequence * every,
      ),
    ),
  );
}
