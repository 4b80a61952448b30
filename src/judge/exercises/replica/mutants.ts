import { emptyArray, itemAt, itemsFrom, withItem } from "../../../protocols/core/index.ts";
import { type ReplicaState, type ReplicaStep, courseParts } from "../../../protocols/joined-log/index.ts";
import {
  commandsIn,
  execute,
  type ClientCommand,
  type Replica,
  type Value,
} from "../../../protocols/multi-paxos/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import type { ReplicaModule } from "./port.ts";

const course = courseParts().replica;

export const reference: ReplicaModule = {
  initial: (service) => course.initial(service),
  execute,
  onChosen: (...chosen) => course.onChosen(...chosen),
  onAsked(state, request) {
    const known = itemAt(state.waiting, request.client);
    return known !== null && known.sequence > request.sequence
      ? { state, answers: [] }
      : course.onAsked(state, request);
  },
};

export const { onChosen, onAsked } = reference;

/** A correct `onChosen`, except that it executes the slots with `run` instead of the reference's `execute`. */
const around =
  (run: ReplicaModule["execute"]): ReplicaModule["onChosen"] =>
  (before, slot, value, machine) => {
    const step = onChosen(before, slot, value, machine);
    let { replica } = before;
    for (let next = replica.next; next < step.state.replica.next; next++) {
      replica = run(replica, next === slot ? value : itemAt(before.chosen, next)!, machine).replica;
    }
    return { ...step, state: { ...step.state, replica } };
  };

export const executing = (run: ReplicaModule["execute"]): Partial<ReplicaModule> => ({
  execute: run,
  onChosen: around(run),
});

export const slotOf = (commands: readonly ClientCommand[]): Value => ({ kind: "commands", commands });

/** Builds a replica that executes only those commands of a slot that `choose` returns. */
export const choosing = (
  choose: (commands: readonly ClientCommand[], replica: Replica) => readonly ClientCommand[],
) =>
  executing((replica, value, machine) =>
    execute(replica, slotOf(choose(commandsIn(value), replica)), machine),
  );

/** Changes the answers that `onChosen` returns. */
const answering = (
  change: (step: ReplicaStep, before: ReplicaState, slot: number) => ReplicaStep["answers"],
): Partial<ReplicaModule> => ({
  onChosen(state, slot, value, machine) {
    const step = onChosen(state, slot, value, machine);
    return { ...step, answers: change(step, state, slot) };
  },
});

/** Planted bugs, the most common ones first. */
export const mutants = variationsOf(reference, {
  "executes a command as often as it is chosen": executing((replica, value, machine) => {
    const execution = execute({ ...replica, sessions: emptyArray }, value, machine);
    const sessions = itemsFrom(execution.replica.sessions).reduce(
      (all, { index, item }) => withItem(all, index, item),
      replica.sessions,
    );
    return { ...execution, replica: { ...execution.replica, sessions } };
  }),
  "detects duplicates across slots, but not within a batch": executing((replica, value, machine) => {
    let { service, sessions } = replica;
    const executed = commandsIn(value)
      .filter(({ client, sequence }) => sequence > (itemAt(replica.sessions, client)?.sequence ?? -1))
      .map((request) => {
        const { state, result } = machine.apply(service, request.command);
        service = state;
        sessions = withItem(sessions, request.client, { sequence: request.sequence, result });
        return { ...request, result };
      });
    return { replica: { ...replica, next: replica.next + 1, service, sessions }, executed };
  }),
  "skips a whole batch if it contains a duplicate": executing((replica, value, machine) => {
    const hasCopy = commandsIn(value).some(
      ({ client, sequence }) => sequence <= (itemAt(replica.sessions, client)?.sequence ?? -1),
    );
    return execute(replica, hasCopy ? { kind: "no-op" } : value, machine);
  }),
  "executes the first command of a slot only": choosing((commands) => commands.slice(0, 1)),
  "executes only the first command of each client": choosing((commands, { sessions }) =>
    commands.filter(({ client }) => itemAt(sessions, client) === null),
  ),
  "keeps one session for all clients": choosing((commands, { sessions }) => {
    const last = Math.max(-1, ...itemsFrom(sessions).map(({ item }) => item.sequence));
    return commands.filter(({ sequence }) => sequence > last);
  }),
  "lists skipped duplicates as executed": executing((replica, value, machine) => {
    const execution = execute(replica, value, machine);
    const executed = commandsIn(value).map((request) => ({
      ...request,
      result: itemAt(execution.replica.sessions, request.client)!.result,
    }));
    return { ...execution, executed };
  }),
  "skips a command after a gap in its client's sequence numbers": choosing((commands, { sessions }) =>
    commands.filter(({ client, sequence }) => {
      const last = itemAt(sessions, client);
      return last === null || sequence <= last.sequence + 1;
    }),
  ),
  "does not advance past an empty batch": executing((replica, value, machine) =>
    value.kind === "commands" && value.commands.length === 0
      ? { replica, executed: [] }
      : execute(replica, value, machine),
  ),
  "does not advance past a no-op": executing((replica, value, machine) =>
    value.kind === "no-op" ? { replica, executed: [] } : execute(replica, value, machine),
  ),
  "does not send falsy results": answering(({ answers }) => answers.filter(({ result }) => result)),
  ...inPlaceOf("onChosen", {
    "executes slots in the order of their arrival": (state, _slot, value, machine) =>
      onChosen(state, state.replica.next, value, machine),
    "drops a slot that arrives early": (state, slot, value, machine) =>
      slot > state.replica.next ? { state, answers: [] } : onChosen(state, slot, value, machine),
    "does not execute the buffered slots when the gap closes": (state, slot, value, machine) => {
      const { chosen } = state;
      const step = onChosen({ ...state, chosen: emptyArray }, slot, value, machine);
      if (slot > state.replica.next)
        return { ...step, state: { ...state, chosen: withItem(chosen, slot, value) } };
      return { ...step, state: { ...step.state, chosen } };
    },
    "jumps over a gap": (state, slot, value, machine) => {
      const next = Math.max(slot, state.replica.next);
      return onChosen({ ...state, replica: { ...state.replica, next } }, slot, value, machine);
    },
    "executes a slot again when it arrives twice": (state, slot, value, machine) => {
      if (slot >= state.replica.next) return onChosen(state, slot, value, machine);
      return { state: { ...state, replica: execute(state.replica, value, machine).replica }, answers: [] };
    },
    "buffers a slot that it has already executed": (state, slot, value, machine) => {
      if (slot >= state.replica.next) return onChosen(state, slot, value, machine);
      return { state: { ...state, chosen: withItem(state.chosen, slot, value) }, answers: [] };
    },
    "answers nobody when a slot is executed": (...args) => ({ ...onChosen(...args), answers: [] }),
    "also answers clients that asked another replica": (state, slot, value, machine) => {
      const all = commandsIn(value).reduce(
        (waiting, request) => withItem(waiting, request.client, request),
        state.waiting,
      );
      return onChosen({ ...state, waiting: all }, slot, value, machine);
    },
    "answers when a command is chosen, before it is executed": (state, slot, value, machine) => {
      const step = onChosen(state, slot, value, machine);
      const early = commandsIn(value).flatMap(({ client, sequence, command }) => {
        if (slot <= state.replica.next || itemAt(state.waiting, client) === null) return [];
        return [{ client, sequence, result: machine.apply(state.replica.service, command).result }];
      });
      return { ...step, answers: [...step.answers, ...early] };
    },
    "keeps a request after answering it": (state, slot, value, machine) => {
      const step = onChosen(state, slot, value, machine);
      return { ...step, state: { ...step.state, waiting: state.waiting } };
    },
  }),
  ...inPlaceOf("onAsked", {
    "does not answer a retried request": (state, request) => ({
      state: { ...state, waiting: withItem(state.waiting, request.client, request) },
      answers: [],
    }),
    "answers an old request with the session's latest result": (state, request) => {
      const session = itemAt(state.replica.sessions, request.client);
      if (session === null || session.sequence <= request.sequence) return onAsked(state, request);
      return { state, answers: [{ client: request.client, ...session }] };
    },
  }),
  "sends the latest result to a client whose request the session has passed": answering(
    ({ state, answers }, { waiting }) => {
      const stale = itemsFrom(waiting).flatMap(({ index: client, item }) => {
        const session = itemAt(state.replica.sessions, client);
        return session !== null && session.sequence > item.sequence ? [{ client, ...session }] : [];
      });
      return [...answers, ...stale];
    },
  ),
  "answers only one client per slot": answering(({ answers }, { replica }, slot) =>
    slot === replica.next ? answers.slice(0, 1) : answers,
  ),
  "ignores a new request while an older one is waiting": {
    onAsked: (state, request) =>
      itemAt(state.waiting, request.client) === null ? onAsked(state, request) : { state, answers: [] },
  },
});
