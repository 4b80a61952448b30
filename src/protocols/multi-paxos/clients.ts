import {
  and,
  andThen,
  itemAt,
  itemsFrom,
  onExecute as onClientRequest,
  retryTimer,
  unchanged,
  waitingCommands,
  withItem,
  type ClientCommand,
  type Execute,
} from "../core/index.ts";
import { drive, enqueue } from "./leader.ts";
import { latestTenure, pending } from "./members.ts";
import type { Reconfigure } from "./values.ts";
import type { Action, NodeSettings, NodeState, StepResult } from "./vocabulary.ts";

/**
 * Handles a client's command, which may arrive at any node. The node submits it to the leader, retrying as needed, and
 * replies once it has applied the command.
 */
export function onExecute(state: NodeState, request: Execute, settings: NodeSettings): StepResult {
  return onClientRequest<NodeState, unknown, unknown, Action>(state, request, {
    sessionsOf: ({ replica }) => replica.sessions,
    submit: (state, commands) => submit(state, commands, settings),
    isIdle,
    retryTimer: retryTimer(settings.timing.retry),
  });
}

/** Queues the commands if this node is the leader, and otherwise forwards them to the leader if it knows one. */
function submit(state: NodeState, commands: readonly ClientCommand[], settings: NodeSettings): StepResult {
  const { role } = state;
  if (commands.length === 0) return unchanged(state);
  if (role.kind === "leading") return enqueue(state, role, commands, settings);
  if (role.kind !== "following" || role.leader === null) return unchanged(state);
  return { state, effects: [{ kind: "send", to: role.leader.node, message: { kind: "forward", commands } }] };
}

/** Submits all pending commands and reconfigurations. A command that is logged twice is executed only once. */
export function submitWaiting(state: NodeState, settings: NodeSettings): StepResult {
  const result = submit(state, waitingCommands(state.waiting), settings);
  return andThen(result, (state) => submitReconfigurations(state, settings));
}

/** Whether the node has no pending requests, in which case its retry timer is stopped. */
export function isIdle({ waiting, reads, wanted }: NodeState): boolean {
  return waiting.root === null && reads.root === null && wanted.root === null;
}

/**
 * Handles an administrator's request to change the membership. The node keeps submitting it to the leader until a
 * configuration with this number is in the log. Several requests may be pending at once.
 *
 * @throws QuorumError for an invalid membership.
 * @throws RangeError for an invalid configuration number, or if the window is infinite, in which case no reconfiguration
 * could ever take effect.
 */
export function onReconfigure(state: NodeState, request: Reconfigure, settings: NodeSettings): StepResult {
  if (settings.without.includes("membership")) {
    throw new RangeError('Cannot reconfigure: "membership" is listed in the `without` option.');
  }
  if (settings.window === Infinity) {
    throw new RangeError(
      "A reconfiguration takes effect `window` slots after it is chosen, so window must not be Infinity.",
    );
  }
  const { number, membership } = request;
  if (!(Number.isInteger(number) && number > 0)) {
    throw new RangeError(
      `The number of a reconfiguration must be a positive integer (the initial configuration is 0); got ${number}.`,
    );
  }
  settings.quorumsOf(membership);
  if (number <= latestTenure(state.replica).number) return unchanged(state);
  const wanted = withItem(state.wanted, number, request);
  const result = submitReconfigurations({ ...state, wanted }, settings);
  return isIdle(state) ? and(result, [retryTimer(settings.timing.retry)]) : result;
}

/** Submits the pending reconfigurations to the leader, if this node knows one. */
function submitReconfigurations(state: NodeState, settings: NodeSettings): StepResult {
  const requests = itemsFrom(pending(state)).map(({ item }) => item);
  const { role } = state;
  if (role.kind === "leading") {
    return requests.reduce(
      (result: StepResult, request) => andThen(result, (state) => onForwarded(state, request, settings)),
      unchanged(state),
    );
  }
  if (role.kind !== "following" || role.leader === null) return unchanged(state);
  const { node: to } = role.leader;
  return { state, effects: requests.map((message) => ({ kind: "send" as const, to, message })) };
}

/** The leader queues a reconfiguration, and proposes it once its predecessor has been applied. */
export function onForwarded(state: NodeState, request: Reconfigure, settings: NodeSettings): StepResult {
  const { role, replica } = state;
  if (role.kind !== "leading" || request.number <= latestTenure(replica).number) return unchanged(state);
  if (itemAt(role.reconfigurations, request.number) !== null) return unchanged(state);
  const reconfigurations = withItem(role.reconfigurations, request.number, request);
  return drive({ ...state, role: { ...role, reconfigurations } }, settings);
}
