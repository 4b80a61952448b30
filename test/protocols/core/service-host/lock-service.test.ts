import { expect, it } from "vitest";
import {
  answerClients,
  emptyArray,
  executeOnce,
  hasNoClients,
  initialCopy,
  onExecute,
  onRetryTimer,
  retryTimer,
  unchanged,
  waitingCommands,
  type ClientCommand,
  type Execute,
  type StateMachine,
  type ServiceCopy,
  type Waiting,
} from "../../../../src/protocols/core/index.ts";
import type { StepResult } from "../../../../src/protocols/core/protocol.ts";

interface LockCommand {
  readonly kind: "acquire" | "release";
  readonly owner: string;
}

/** One lock. A result is the owner after the command. */
const lock: StateMachine<string | null, LockCommand, string | null> = {
  name: "lock",
  initial: null,
  apply(owner, command) {
    const next =
      command.kind === "acquire" ? (owner ?? command.owner) : owner === command.owner ? null : owner;
    return { state: next, result: next };
  },
};

interface Node {
  readonly copy: ServiceCopy<string | null, string | null>;
  readonly waiting: Waiting<LockCommand>;
}

const fresh: Node = { copy: initialCopy(lock), waiting: emptyArray };

const acquire = (client: number, owner: string, sequence = 0): Execute<LockCommand> => ({
  kind: "execute",
  client,
  sequence,
  command: { kind: "acquire", owner },
});

/** A log on one node. What it is asked to append, the test commits. */
function logOf() {
  const submitted: ClientCommand<LockCommand>[] = [];
  const access = {
    sessionsOf: ({ copy }: Node) => copy.sessions,
    submit(state: Node, commands: readonly ClientCommand<LockCommand>[]) {
      submitted.push(...commands);
      return unchanged(state);
    },
    isIdle: hasNoClients,
    retryTimer: retryTimer(300),
  };
  return { submitted, access };
}

const ask = (node: Node, request: Execute<LockCommand>, { access }: ReturnType<typeof logOf>) =>
  onExecute(node, request, access);

/** The log has committed these commands. */
function commit(node: Node, commands: readonly ClientCommand<LockCommand>[]): StepResult<Node, unknown> {
  const { executed: _, ...copy } = executeOnce(node.copy, commands, lock);
  return answerClients({ ...node, copy }, copy.sessions, commands);
}

const answered = (client: number, result: string | null, sequence = 0) => ({
  kind: "decide",
  decision: { kind: "answered", client, sequence, result },
});

it("the service host submits a command, and answers once it is committed", () => {
  const log = logOf();
  const asked = ask(fresh, acquire(7, "Asha"), log);
  expect(asked.effects).toEqual([retryTimer(300)]);
  expect(log.submitted).toEqual([{ client: 7, sequence: 0, command: { kind: "acquire", owner: "Asha" } }]);
  expect(waitingCommands(asked.state.waiting)).toEqual(log.submitted);
  const committed = commit(asked.state, log.submitted);
  expect(committed.effects).toEqual([answered(7, "Asha")]);
  expect(committed.state).toEqual({ copy: committed.state.copy, waiting: emptyArray });
});

it("the service host sets the retry timer only if it was idle", () => {
  const log = logOf();
  const first = ask(fresh, acquire(7, "Asha"), log);
  expect(ask(first.state, acquire(8, "Bina"), log).effects).toEqual([]);
});

it("onRetryTimer resubmits unanswered commands", () => {
  const log = logOf();
  const { state } = ask(fresh, acquire(7, "Asha"), log);
  expect(onRetryTimer(state, log.access)).toEqual({ state, effects: [retryTimer(300)] });
  expect(log.submitted.map(({ client }) => client)).toEqual([7, 7]);
  expect(onRetryTimer(fresh, log.access)).toEqual(unchanged(fresh));
});

it("the service host executes a duplicate command once, and repeats the answer", () => {
  const log = logOf();
  const { state: waiting } = ask(fresh, acquire(7, "Asha"), log);
  const { state } = commit(waiting, [...log.submitted, ...log.submitted]);
  const released = commit(state, [{ client: 8, sequence: 0, command: { kind: "release", owner: "Asha" } }]);
  expect(released.state.copy.service).toBeNull();
  const late = commit(released.state, log.submitted);
  expect(late.state.copy.service).toBeNull();
  expect(ask(late.state, acquire(7, "Asha"), log)).toEqual({
    state: late.state,
    effects: [answered(7, "Asha")],
  });
});

it("the service host ignores an old request that arrives after a newer one", () => {
  const log = logOf();
  const { state } = ask(fresh, acquire(7, "Asha", 1), log);
  expect(ask(state, acquire(7, "Asha", 0), log)).toEqual(unchanged(state));
  const { state: executed } = commit(fresh, log.submitted);
  expect(ask(executed, acquire(7, "Asha", 0), log)).toEqual(unchanged(executed));
});

it("answerClients answers the clients whose commands a snapshot covers", () => {
  const log = logOf();
  const first = ask(fresh, acquire(7, "Asha"), log);
  const second = ask(first.state, acquire(8, "Bina"), log);
  const { copy } = commit(fresh, log.submitted.slice(0, 1)).state;
  const restored = answerClients({ ...second.state, copy }, copy.sessions, null);
  expect(restored.effects).toEqual([answered(7, "Asha")]);
  expect(waitingCommands(restored.state.waiting)).toEqual(log.submitted.slice(1));
});

it("the service host drops a waiting request once its client's next command is committed", () => {
  const log = logOf();
  const { state } = ask(fresh, acquire(7, "Asha", 0), log);
  const later = [{ client: 7, sequence: 1, command: { kind: "release", owner: "Asha" } }] as const;
  const committed = commit(state, later);
  expect(committed.effects).toEqual([]);
  expect(committed.state.waiting).toEqual(emptyArray);
});
