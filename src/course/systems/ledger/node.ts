import {
  andThen,
  majority,
  milliseconds,
  needsMajority,
  type Context,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type StepResult,
} from "../../../protocols/core/index.ts";
import { multiPaxos } from "../../../protocols/multi-paxos/index.ts";
import { decide, send, setTimer } from "../../scenarios/effects.ts";
import { isGroupTimer, stepOfGroup } from "../shared.ts";
import { defaultBook } from "./book.ts";
import { branchService, transferOf, type BranchCommand, type BranchResult, type Transfer } from "./branch.ts";
import type {
  Asked,
  Group,
  Ledger,
  LedgerConfiguration,
  MemberState,
  Question,
  Settings,
} from "./vocabulary.ts";
import { openTasksOf, taskKey, timedOutTransfers } from "./tasks.ts";

type Result = StepResult<MemberState, Effect<Ledger>>;

/** What a step depends on besides the state. */
interface StepContext extends Context {
  readonly branch: number;
  readonly settings: Settings;
}

const retryEvery = milliseconds(100);

/**
 * Transfers between Paxos groups by two-phase commit. The coordinator is itself a Paxos group, so its
 * decision is in its log and its next leader can carry on from there.
 *
 * Each step has three stages: handle the input; as leader, send the tasks that the log shows to be
 * unfinished; and answer the clients whose commit wait is over.
 *
 * Invariant: votes and outcomes reach a branch's log before they are acted on, so a crash loses only requests
 * that are retried.
 *
 * Source: Corbett et al., *Spanner: Google's Globally-Distributed Database* (2012), sections 3, 4.1.2 and
 * 4.2.1. Where Spanner locks rows, a branch reserves money.
 */
export function ledger(configuration: LedgerConfiguration): Protocol<Ledger> {
  const { branches, rules = defaultBook } = configuration;
  const settings: Settings = {
    uncertainty: milliseconds(10),
    commitWait: true,
    timeout: milliseconds(1_000),
    ...configuration,
    rules,
    groups: branches.map(({ members, balances }) =>
      multiPaxos({ quorums: majority(members), service: branchService(balances, rules) }),
    ),
  };
  const branchAt = (node: NodeId): number => {
    const branch = branches.findIndex(({ members }) => members.includes(node));
    if (branch < 0) throw new RangeError(`Node ${node} does not belong to any branch: add it to "branches".`);
    return branch;
  };
  return {
    name: "bank ledger",
    initial: (self) => ({
      group: settings.groups[branchAt(self)]!.initial(self),
      clients: [],
      alarm: null,
      asked: [],
      sent: [],
      round: 0,
      sequence: 0,
    }),
    step(state, input, baseContext) {
      const context = { ...baseContext, branch: branchAt(baseContext.self), settings };
      const partial = andThen(handleInput(state, input, context), (state) => sendOpenTasks(state, context));
      return andThen(partial, (state) => answerClients(state, context));
    },
    needs: () => branches.map(({ members }) => needsMajority(members)),
  };
}

function handleInput(state: MemberState, input: Input<Ledger>, context: StepContext): Result {
  switch (input.kind) {
    case "start":
      return stepGroup(state, input, context);
    case "request":
      return onRequest(state, input.request, context);
    case "message":
      return onMessage(state, input.from, input.message, context);
    case "timer": {
      const { timer } = input;
      if (isGroupTimer(timer)) return stepGroup(state, { kind: "timer", timer }, context);
      if (timer === "commit wait") return { state: { ...state, alarm: null }, effects: [] };
      return { state: { ...state, sent: [], round: state.round + 1 }, effects: [] };
    }
  }
}

function onMessage(
  state: MemberState,
  from: NodeId,
  message: Ledger["message"],
  context: StepContext,
): Result {
  switch (message.kind) {
    case "paxos":
      return stepGroup(state, { kind: "message", from, message: message.message }, context);
    case "ask": {
      const { task } = message;
      const command = task.kind === "prepare" ? { ...task, latest: latest(context) } : task;
      return submit(state, command, context, (sequence) => ({ kind: "ask", task, from, sequence }));
    }
    case "reply":
      return submit(state, message.command, context);
  }
}

function onRequest(state: MemberState, request: Transfer, context: StepContext): Result {
  const { transfer } = request;
  const problem = validateTransfer(request, context);
  if (problem !== null) {
    return { state, effects: [decide({ kind: "refused", transfer, problem })] };
  }
  const clients = state.clients.includes(transfer) ? state.clients : [...state.clients, transfer];
  return submit({ ...state, clients }, { kind: "begin", wish: request, latest: latest(context) }, context);
}

function validateTransfer(
  { transfer, from, to, amount }: Transfer,
  { branch, settings }: StepContext,
): string | null {
  if (from.branch !== branch)
    return `Branch ${branch} does not hold the source account: submit the transfer to a member of branch ${from.branch}.`;
  if (settings.branches[to.branch] === undefined) return `Branch ${to.branch} does not exist.`;
  if (!Number.isSafeInteger(transfer) || transfer < 0)
    return "The transfer ID must be a non-negative whole number.";
  if (!Number.isSafeInteger(amount) || amount <= 0)
    return `The amount must be a positive whole number; got ${amount}.`;
  return to.branch === branch && to.account === from.account
    ? "The source and destination accounts must differ."
    : null;
}

/**
 * The true time lies between `earliest` and `latest`, provided that the clock's error is within its bound
 * (TrueTime, section 3).
 */
const latest = ({ now, settings }: StepContext): number => now + settings.uncertainty;
const earliest = ({ now, settings }: StepContext): number => now - settings.uncertainty;

/** Submits a command to the log of this node's branch. */
function submit(
  state: MemberState,
  command: BranchCommand,
  context: StepContext,
  asked?: (sequence: number) => Asked,
): Result {
  // Derived from the clock, so that sequence numbers keep increasing after a crash.
  const sequence = Math.max(state.sequence + 1, context.now);
  const members = context.settings.branches[context.branch]!.members;
  // A client may have only one command outstanding, so each pair of transfer and member gets two client IDs. One is for commands
  // whose result is needed for a reply, and the other is for all remaining commands.
  const client = 2 * (transferOf(command) * members.length + members.indexOf(context.self)) + (asked ? 1 : 0);
  const pendingReplies = asked === undefined ? state.asked : [...state.asked, asked(sequence)];
  const request = { kind: "execute", client, sequence, command } as const;
  return stepGroup({ ...state, sequence, asked: pendingReplies }, { kind: "request", request }, context);
}

function stepGroup(state: MemberState, input: Input<Group>, context: StepContext): Result {
  const protocol = context.settings.groups[context.branch]!;
  const { state: group, effects, answers } = stepOfGroup(protocol, state.group, input, context);
  let partial: Result = { state: { ...state, group }, effects };
  for (const { sequence, result } of answers) {
    partial = andThen(partial, (state) => {
      const pendingReply = state.asked.find((item) => item.sequence === sequence);
      if (pendingReply === undefined) return { state, effects: [] };
      const asked = state.asked.filter((item) => item !== pendingReply);
      const command = replyTo(pendingReply.task, result, context.branch);
      return sendOrHandle({ ...state, asked }, pendingReply.from, { kind: "reply", command }, context);
    });
  }
  return partial;
}

function replyTo(task: Question["task"], result: BranchResult, branch: number): BranchCommand {
  return task.kind === "prepare"
    ? { kind: "vote", transfer: task.order.transfer, branch, ...result! }
    : { kind: "finished", transfer: task.transfer, branch };
}

/** Sends a message, or handles it directly if it is addressed to this node. */
function sendOrHandle(
  state: MemberState,
  to: NodeId,
  message: Ledger["message"],
  context: StepContext,
): Result {
  return to === context.self
    ? onMessage(state, to, message, context)
    : { state, effects: [send(to, message)] };
}

/** At the branch's leader, sends out the unfinished tasks in the log and aborts transfers whose votes are overdue. */
function sendOpenTasks(before: MemberState, context: StepContext): Result {
  const { branches, timeout: voteTimeout } = context.settings;
  if (before.group.role.kind !== "leading") {
    return { state: before.sent.length === 0 ? before : { ...before, sent: [] }, effects: [] };
  }
  const { service } = before.group.replica;
  const open = openTasksOf(service).filter((task) => !before.sent.includes(taskKey(task)));
  if (open.length === 0) return { state: before, effects: [] };
  let partial: Result = {
    state: { ...before, sent: [...before.sent, ...open.map(taskKey)] },
    effects: before.sent.length === 0 ? [setTimer("errands", retryEvery)] : [],
  };
  for (const { branch, task } of open) {
    const { members } = branches[branch]!;
    const to = branch === context.branch ? context.self : members[before.round % members.length]!;
    partial = andThen(partial, (state) => sendOrHandle(state, to, { kind: "ask", task }, context));
  }
  for (const command of timedOutTransfers(service, context.now, voteTimeout)) {
    partial = andThen(partial, (state) => submit(state, command, context));
  }
  return partial;
}

/**
 * Commit wait: a client gets its answer only once the commit timestamp is certainly in the past (section
 * 4.1.2).
 */
function answerClients(state: MemberState, context: StepContext): Result {
  if (state.clients.length === 0) return { state, effects: [] };
  const { coordinated } = state.group.replica.service;
  const ended = state.clients.flatMap((transfer) => {
    const result = coordinated[transfer]?.result ?? null;
    return result === null ? [] : [{ kind: "settled" as const, transfer, ...result }];
  });
  const mustWait = ({ outcome, timestamp }: (typeof ended)[number]): boolean =>
    context.settings.commitWait && outcome === "commit" && earliest(context) <= timestamp;
  const settled = ended.filter((item) => !mustWait(item));
  const clients = state.clients.filter((item) => !settled.some(({ transfer }) => transfer === item));
  const effects: Effect<Ledger>[] = settled.map((decision) => decide(decision));
  const next = Math.min(...ended.filter(mustWait).map(({ timestamp }) => timestamp));
  if (next === Infinity || (state.alarm !== null && state.alarm <= next)) {
    return { state: settled.length === 0 ? state : { ...state, clients }, effects };
  }
  const after = next - earliest(context) + 1;
  effects.push(setTimer("commit wait", after));
  return { state: { ...state, clients, alarm: next }, effects };
}
