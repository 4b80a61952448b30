import { committee, family } from "../core/family.ts";
import { nodes, type NodeId, type Protocol } from "../core/index.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { logModel, reduced, type CommonBounds } from "../properties/log/model.ts";
import { payments, wardLedger } from "../services/index.ts";
import { logEventIn } from "./observers.ts";
import { replicationPhrases } from "./phrases.ts";
import { viewstampedReplication } from "./node.ts";
import type { Status, ViewstampedReplication } from "./vocabulary.ts";

/** Three replicas hold a ledger. Any of them may start a view change, and the primaries receive the commands in turn. */
export const viewstampedReplicationFamily = family({
  name: "viewstamped-replication",
  title: "Viewstamped Replication: three replicas keep a ledger in memory",
  knobs: [
    { name: "slots", meaning: "number of operations", byDefault: 1, min: 1, max: 3 },
    { name: "ballots", meaning: "number of views", byDefault: 2, min: 1, max: 4 },
    { name: "crashes", meaning: "maximum crashes per run; nodes may restart", byDefault: 1, min: 0, max: 3 },
  ],
  model({ slots, ballots, crashes }) {
    const model = replicationModel({
      protocol: viewstampedReplication({ replicas: 3, service: wardLedger }),
      nodes: committee.slice(0, 3),
      view: ballots - 1,
      asked: payments.slice(0, slots).map((command, index) => ({ node: (index % ballots) % 3, command })),
      impatient: nodes(3),
      crashes,
    });
    return { ...model, phrases: replicationPhrases };
  },
});

/** Limits the log length and the number of views, so that a search can cover every order of events. */
export interface ReplicationBounds<S, C, R> extends CommonBounds<C> {
  readonly protocol: Protocol<ViewstampedReplication<S, C, R>>;
  /** The highest view that the search explores. */
  readonly view: number;
  /**
   * One command for each client, with the replica to which it is submitted, once. That replica must be the primary at some point.
   */
  readonly asked: readonly { readonly node: NodeId; readonly command: C }[];
  /** The replicas that may time out and start a view change. */
  readonly impatient: readonly NodeId[];
  /** The kinds of messages that never arrive. By default all kinds may arrive. */
  readonly lost?: readonly ViewstampedReplication<S, C, R>["message"]["kind"][];
}

/** A model of Viewstamped Replication within the given bounds. */
export function replicationModel<S, C, R>(
  bounds: ReplicationBounds<S, C, R>,
): Model<ViewstampedReplication<S, C, R>> {
  type V = ViewstampedReplication<S, C, R>;
  const { protocol, view, lost = [] } = bounds;
  return {
    protocol: reduceReplication(protocol, bounds),
    ...logModel<V>(bounds, logEventIn),
    sometimes: goals(bounds),

    within: {
      name: `views up to ${view}${lost.length === 0 ? "" : `; no ${lost.join(", no ")} arrives`}`,
      state: (state) => state.view <= view,
      message: ({ kind }) => !lost.includes(kind),
    },
  };
}

/** Events that an exhaustive search must reach, to show that the model is not vacuous. */
function goals<S, C, R>({
  view,
  asked,
  crashes = 0,
}: ReplicationBounds<S, C, R>): readonly Sometimes<ViewstampedReplication<S, C, R>>[] {
  type V = ViewstampedReplication<S, C, R>;
  const executed: Sometimes<V> = {
    name: "every operation is executed",
    event: (_, event) =>
      event.kind === "decide" &&
      event.decision.kind === "executed" &&
      event.decision.opNumber === asked.length,
  };
  const carried: Sometimes<V> = {
    name: "the last view begins with an operation of one before",
    event: (_, event) =>
      event.kind === "send" &&
      event.message.kind === "start-view" &&
      event.message.view === view &&
      event.message.history.opNumber > 0,
  };
  const recovered: Sometimes<V> = {
    name: "a replica recovers with a log",
    event: (_, event) =>
      event.kind === "send" &&
      event.message.kind === "recovery-response" &&
      (event.message.history?.opNumber ?? 0) > 0,
  };
  return [executed, ...(view > 0 ? [carried] : []), ...(crashes > 0 ? [recovered] : [])];
}

/**
 * Reduces the state space for a model without retransmitted or forwarded messages. None of the omissions can hide a
 * violation of a log property:
 *
 * - *The senders of StartViewChange* no longer matter once a replica has sent DoViewChange, which it does only once.
 * - *Acknowledgements up to the commit-number* do not matter, since the primary only asks which backups have more.
 * - *The timers of replicas that may not time out, or are in the last view,* lead only to states outside the bounds.
 * - *Heartbeats, forwarded requests and replies to clients* are not read by any log property. A retransmitted message is
 *   equivalent to a delayed one.
 */
function reduceReplication<S, C, R>(
  protocol: Protocol<ViewstampedReplication<S, C, R>>,
  { view, impatient }: ReplicationBounds<S, C, R>,
): Protocol<ViewstampedReplication<S, C, R>> {
  return reduced(protocol, {
    omitted: ["request"],
    normalise: (state) => ({ ...state, status: normalise(state.status, state.application.commitNumber) }),
    timer: "view-change",
    mayTimeOut({ status, view: present }, { self }) {
      const waits = status.kind === "view-change" ? status.hasVoted : isBackup(status);
      return waits && present < view && impatient.includes(self);
    },
  });
}

const isBackup = <S, C, R>(status: Status<S, C, R>): boolean =>
  status.kind === "normal" && status.primary === null;

function normalise<S, C, R>(status: Status<S, C, R>, committed: number): Status<S, C, R> {
  switch (status.kind) {
    case "normal": {
      if (status.primary === null) return status;
      const prepared = status.primary.prepared.map((last) => Math.max(last, committed));
      return { ...status, primary: { ...status.primary, prepared, sentBefore: 0 } };
    }
    case "view-change":
      return status.hasVoted ? { ...status, startViewChanges: [] } : status;
    case "recovering":
      return status;
  }
}
