import { variationsOf } from "../../../src/judge/core/exercise.ts";
import {
  reference,
  choosing,
  executing,
  onChosen,
  slotOf,
} from "../../../src/judge/exercises/replica/mutants.ts";
import { execute, commandsIn, type ClientCommand } from "../../../src/protocols/multi-paxos/index.ts";
import { itemsFrom, withItem, emptyArray, withoutItem, itemAt } from "../../../src/protocols/core/index.ts";

export const planted = variationsOf(reference, {
  "executes the first eight commands of a slot": choosing((commands) => commands.slice(0, 8)),
  "keeps sixteen sessions": executing((replica, value, machine) => {
    const execution = execute(replica, value, machine);
    const sessions = itemsFrom(execution.replica.sessions)
      .slice(-16)
      .reduce((all: typeof replica.sessions, { index, item }) => withItem(all, index, item), emptyArray);
    return { ...execution, replica: { ...execution.replica, sessions } };
  }),
  "executes ten slots at a time at most": {
    onChosen(state, slot, value, machine) {
      const { next } = state.replica;
      const later = itemsFrom(state.chosen, next + 10);
      const near = later.reduce((chosen, { index }) => withoutItem(chosen, index), state.chosen);
      const step = onChosen({ ...state, chosen: near }, slot, value, machine);
      const chosen = later.reduce((all, { index, item }) => withItem(all, index, item), step.state.chosen);
      return { ...step, state: { ...step.state, chosen } };
    },
  },
  "executes the duplicates of client 0": executing((replica, value, machine) => {
    const sessions = withoutItem(replica.sessions, 0);
    const execution = execute({ ...replica, sessions }, value, machine);
    const first = itemAt(execution.replica.sessions, 0) ?? itemAt(replica.sessions, 0);
    if (first === null) return execution;
    const kept = withItem(execution.replica.sessions, 0, first);
    return { ...execution, replica: { ...execution.replica, sessions: kept } };
  }),
  "detects only duplicates of a client's latest command": executing((replica, value, machine) => {
    const isCopy = ({ client, sequence }: ClientCommand): boolean =>
      itemAt(replica.sessions, client)?.sequence === sequence;
    const commands = commandsIn(value).filter((request) => !isCopy(request));
    const older = commands.reduce(
      (sessions, { client, sequence }) =>
        (itemAt(sessions, client)?.sequence ?? -1) > sequence ? withoutItem(sessions, client) : sessions,
      replica.sessions,
    );
    return execute({ ...replica, sessions: older }, slotOf(commands), machine);
  }),
  "keeps the old state of the service if the new one is 0, false or empty": executing(
    (replica, value, machine) =>
      execute(replica, value, {
        ...machine,
        apply(old, command) {
          const { state, result } = machine.apply(old, command);
          return { state: state || old, result };
        },
      }),
  ),
});
