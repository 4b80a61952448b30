import { milliseconds, seconds, unchanged, type Protocol } from "../../../protocols/core/index.ts";
import type { TraceEvent } from "../../../engine/sim/index.ts";
import { decide, setTimer } from "../../scenarios/effects.ts";
import type { Scenario, SeededOptions } from "../../scenarios/index.ts";
import { scenario } from "../../scenarios/scenario.ts";
import { reconnect, separate, submit } from "../../scenarios/schedule.ts";
import { answered, call, callAgain, callerAt, isAwaited, type Caller } from "../client-server/index.ts";
import { withCall } from "../shared.ts";
import { ask, etcd, members, type Entry, type Etcd, type Programs, type StoreCommand } from "./node.ts";

export interface StaleListOptions extends SeededOptions {
  /** Whether programs use compare-and-swap, writing only if the object is unchanged since they read it. */
  readonly compares: boolean;
}

export interface StaleListSummary {
  /** The successful writes, in order. */
  readonly writes: readonly ({ readonly by: string } & Spec)[];
  /** The final stored object. */
  readonly stored: Spec;
  /** The number of writes that etcd rejected. */
  readonly refused: number;
}

const names = ["etcd 0", "etcd 1", "etcd 2", "operator", "autoscaler", "release robot"];
const [operator, autoscaler, robot] = [members, members + 1, members + 2] as const;

/**
 * A lost update. The autoscaler scales to five pumps. The release robot then reads from a partitioned member,
 * which still shows three, and writes the whole object back with a new version.
 */
export const staleList: Scenario<StaleListOptions, Etcd<Editors>, StaleListSummary> = scenario({
  name: "stale-list",
  title: "A program works from a stale list",
  defaults: { seed: 1, compares: true },
  story({ compares }) {
    const partitionedMember = robot % members;
    const others = [0, 1, 2].filter((member) => member !== partitionedMember);
    return {
      protocol: etcd(editors(compares)),
      nodes: names,
      schedule: [
        submit(operator, { pumps: 3, version: "v1" }, seconds(1)),
        separate("cut off", [[partitionedMember], others], milliseconds(1_500)),
        submit(autoscaler, { pumps: 5 }, seconds(2)),
        submit(robot, { version: "v2" }, seconds(3)),
        reconnect("cut off", seconds(4)),
      ],
      untilTime: seconds(5),
      summary(run) {
        const [member] = run.states;
        const entries = member !== null && "kind" in member! ? member.log.replica.service.entries : {};
        return {
          writes: run.decisions.map(({ node, decision }) => ({ by: names[node]!, ...decision })),
          stored: specOf(entries["spec"]),
          refused: refusedCalls(run.trace.events),
        };
      },
    };
  },
});

/**
 * Counts distinct rejected calls, because a member that was partitioned may answer a retried call a second
 * time.
 */
function refusedCalls(events: readonly TraceEvent<Etcd<Editors>>[]): number {
  const calls = events.flatMap((event) => {
    if (event.kind !== "send" || event.message.kind !== "reply") return [];
    const { sequence, result } = event.message;
    return result.isDone ? [] : [`${event.to} ${sequence}`];
  });
  return new Set(calls).size;
}

/** Programs that each change one field of the same object. */
export interface Editors extends Programs {
  readonly state: Editor;
  readonly request: Partial<Spec>;
  /** The object that was stored. */
  readonly decision: Spec;
}

/** The desired state of a deployment. */
export interface Spec {
  readonly pumps: number;
  readonly version: string;
}

export interface Editor {
  readonly caller: Caller<StoreCommand>;
  /** The requested change, until it has been stored. */
  readonly change: Partial<Spec> | null;
  readonly written: Spec | null;
}

const key = "spec";
const retryDelay = milliseconds(20);

/**
 * An editor reads the object, changes its own field, and writes the whole object back.
 *
 * @param compares - Whether the write is conditional on the revision that was read.
 */
function editors(compares: boolean): Protocol<Editors> {
  return {
    name: "Editors on etcd",
    initial: (self) => ({ caller: callerAt(self % members), change: null, written: null }),
    step(state, input, { now }) {
      const { caller, change } = state;
      const list = [ask(caller.server, { kind: "list" })];
      if (input.kind === "start") return unchanged(state);
      if (input.kind === "request") return { state: { ...state, change: input.request }, effects: list };
      if (input.kind === "timer")
        return input.timer === "watch"
          ? { state, effects: list }
          : withCall(state, callAgain(caller, members));
      const { message } = input;
      if (message.kind === "entries" && change !== null) {
        const entry = message.entries[key];
        const written = { ...specOf(entry), ...change };
        const [value, ifRevision] = [JSON.stringify(written), compares ? (entry?.revision ?? 0) : null];
        const put = call(caller, { kind: "put", key, value, ifRevision, lease: null }, now);
        return withCall({ ...state, written }, put);
      }
      if (message.kind !== "reply" || !isAwaited(caller, message)) return unchanged(state);
      if (message.result.isDone && state.written !== null)
        return withCall({ caller, change: null, written: null }, answered(caller), decide(state.written));
      // Another writer got there first, so read again from the member that answered.
      return withCall(state, answered(caller), setTimer("watch", retryDelay));
    },
  };
}

function specOf(entry: Entry | undefined): Spec {
  return entry === undefined ? { pumps: 0, version: "" } : (JSON.parse(entry.value) as Spec);
}
