import {
  itemAt,
  itemsFrom,
  majority,
  milliseconds,
  nodes,
  sameData,
  seconds,
  type SparseArray,
} from "../../../protocols/core/index.ts";
import { joinedLog, type JoinedConfiguration, type JoinedLog } from "../../../protocols/joined-log/index.ts";
import { commandsIn, type Value } from "../../../protocols/multi-paxos/index.ts";
import {
  wardLedger,
  type LedgerCommand,
  type LedgerResult,
  type LedgerState,
} from "../../../protocols/services/index.ts";
import type { AcceptorRole } from "../../../protocols/single-decree/index.ts";
import { drawStorm, runStorm, type Run, type StormProfile } from "../../../engine/sim/index.ts";
import { lateClient } from "../multi-paxos/fault-run.ts";
import { clientRequest, openFund, pay } from "../multi-paxos/ward-log.ts";
import { requireIntegerInRange, scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { submit } from "../schedule.ts";
import { committee } from "../wards.ts";

/** The ledger, replicated by a log that is assembled from separate proposer, acceptor and learner roles. */
export type JoinedLedger = JoinedLog<LedgerState, LedgerCommand, LedgerResult>;

type Options = Pick<JoinedConfiguration<LedgerState, LedgerCommand, LedgerResult>, "parts" | "joints">;

export interface JoinedStormOptions extends SeededOptions {
  /** The number of replicas: 3, 4 or 5. */
  readonly members: number;
  /** Replacement implementations for some of the roles. */
  readonly parts: NonNullable<Options["parts"]>;
  /** Replacements for some of the glue code that connects the roles. */
  readonly joints: NonNullable<Options["joints"]>;
}

export interface JoinedStormSummary {
  /** Describes an inconsistency between the logs, or between a log and an answer. Null if there is none. */
  readonly problem: string | null;
  /** How many commands were answered. */
  readonly answers: number;
  /** The replicas that did not answer the request sent after the faults ended. */
  readonly stuck: readonly string[];
}

/**
 * The workload of a randomised fault run ("storm"). Three clients send a few commands each and retry them at other replicas.
 * After the faults end, every replica gets one more request.
 */
const profile = (wards: readonly string[]): StormProfile<JoinedLedger> => ({
  nodes: wards,
  strikesAmong: 40,
  lengths: [milliseconds(400), milliseconds(1_200)],
  wakeUps: [seconds(1), seconds(2), seconds(3)],
  requests: (everybody, faultsEndAt, random) =>
    [0, 1, 2].flatMap((client) => {
      const commands = random.integer(2, 4);
      return Array.from({ length: commands }, (_, sequence) => {
        const command = random.pick<LedgerCommand>([
          openFund(500),
          pay(10 * random.integer(1, 9)),
          { kind: "balance", account: "fund" },
        ]);
        const visits = Array.from({ length: random.pick([1, 2, 3]) }, () => random.pick(everybody));
        return visits.map((node) =>
          submit(
            node,
            clientRequest(client, command, sequence),
            Math.floor(((sequence + random.unit()) * faultsEndAt) / commands),
          ),
        );
      }).flat();
    }),
  late: (node) => clientRequest(lateClient(node), { kind: "total" }),
});

/**
 * The capstone ledger in a randomised fault run: messages are lost and duplicated, and nodes crash, pause and
 * are partitioned.
 */
export const bmcJoinedStorm: Scenario<JoinedStormOptions, JoinedLedger, JoinedStormSummary> = scenario({
  name: "bmc-joined-storm",
  title: "A monsoon night for your own ledger",
  defaults: { seed: 1, members: 3, parts: {}, joints: {} },
  story({ seed, members, parts, joints }) {
    requireIntegerInRange("members", members, 3, committee.length);
    const protocol = joinedLog({ quorums: majority(nodes(members)), service: wardLedger, parts, joints });
    const storm = drawStorm(profile(committee.slice(0, members)), seed);
    const run = runStorm<JoinedLedger>({ protocol, properties: [], untilTime: seconds(6) }, storm);
    const late = new Set(run.decisions.map(({ decision }) => decision.client));
    return {
      title: `${bmcJoinedStorm.title} (seed ${seed})`,
      run,
      summary: {
        problem: findInconsistency(run),
        answers: run.decisions.length,
        stuck: nodes(members)
          .filter((node) => !late.has(lateClient(node)))
          .map((node) => committee[node] as string),
      },
    };
  },
});

/**
 * Checks that the replicas' logs agree wherever they overlap, and that every answer matches the result of
 * executing the log. A command that was answered but is missing from the log has been lost.
 */
function findInconsistency({ states, decisions }: Run<JoinedLedger>): string | null {
  const logs = states.flatMap((state, node) => (state === null ? [] : [{ node, log: state.history }]));
  const longest = logs.reduce<SparseArray<Value<LedgerCommand>>>(
    (best, { log }) => (itemsFrom(log).length > itemsFrom(best).length ? log : best),
    { height: 0, root: null },
  );
  for (const { node, log } of logs) {
    for (const { index: slot, item } of itemsFrom(log)) {
      const other = itemAt(longest, slot);
      if (other === null || sameData(item, other)) continue;
      return `Slot ${slot} holds ${formatValue(item)} in ${committee[node]}, and ${formatValue(other)} elsewhere.`;
    }
  }
  // The longest log is known to be complete only if some replica that is still up has answered its final request, the one sent
  // after the faults. Otherwise the answers cannot be checked against it.
  const isComplete = decisions.some(
    ({ node, decision }) => decision.client === lateClient(node) && states[node] !== null,
  );
  if (!isComplete) return null;
  const results = replayLog(longest);
  for (const { node, decision } of decisions) {
    const { client, sequence, result } = decision;
    const known = results.get(`${client} ${sequence}`);
    if (known !== undefined && sameData(known, result)) continue;
    const answerText = `${committee[node]} answered "${String(result)}" to client ${client}'s command ${sequence}`;
    return known === undefined
      ? `${answerText}, and the log does not hold that command: it is lost.`
      : `${answerText}; by the log it is "${String(known)}".`;
  }
  return null;
}

const formatValue = (value: Value<LedgerCommand>): string =>
  commandsIn(value)
    .map(({ client, sequence, command }) => `"${command.kind}" (client ${client}, command ${sequence})`)
    .join(" and ") || "a no-op";

/**
 * Executes the log, skipping duplicates, and returns each command's result, keyed by client and sequence
 * number.
 */
function replayLog(log: SparseArray<Value<LedgerCommand>>): ReadonlyMap<string, LedgerResult> {
  const results = new Map<string, LedgerResult>();
  const last = new Map<number, number>();
  let state: LedgerState = wardLedger.initial;
  for (const { client, sequence, command } of itemsFrom(log).flatMap(({ item }) => commandsIn(item))) {
    if (sequence <= (last.get(client) ?? -1)) continue;
    last.set(client, sequence);
    const step = wardLedger.apply(state, command);
    ({ state } = step);
    results.set(`${client} ${sequence}`, step.result);
  }
  return results;
}

/** A planted bug: an acceptor that replies before it writes to stable storage. */
export function hasty<V>(acceptor: AcceptorRole<V>): AcceptorRole<V> {
  function answersFirst<S extends { readonly effects: readonly { readonly kind: string }[] }>(step: S): S {
    const writes = step.effects.filter(({ kind }) => kind === "persist");
    return { ...step, effects: [...step.effects.filter(({ kind }) => kind !== "persist"), ...writes] };
  }
  return {
    initial: acceptor.initial,
    onPrepare: (...args) => answersFirst(acceptor.onPrepare(...args)),
    onAccept: (...args) => answersFirst(acceptor.onAccept(...args)),
  };
}

export interface FaultRunResults {
  readonly answers: number;
  /** The runs in which the logs disagreed, or an answer contradicted the log. */
  readonly wrong: readonly { readonly seed: number; readonly answers: number; readonly problem: string }[];
}

/** Performs `count` randomised fault runs ("stormy nights") of the assembled ledger, with seeds 1 to `count`. */
export function stormyNights(
  count: number,
  ledger: Pick<Partial<JoinedStormOptions>, "parts" | "joints">,
): FaultRunResults {
  let answered = 0;
  const wrong: { seed: number; answers: number; problem: string }[] = [];
  for (let seed = 1; seed <= count; seed++) {
    const { answers, problem } = bmcJoinedStorm.run({ ...ledger, seed }).summary;
    answered += answers;
    if (problem !== null) wrong.push({ seed, answers, problem });
  }
  return { answers: answered, wrong };
}
