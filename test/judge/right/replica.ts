import { emptyArray, itemAt, withItem, withoutItem } from "../../../src/protocols/core/index.ts";
import { execute } from "../../../src/protocols/multi-paxos/index.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { onAsked, onChosen, reference } from "../../../src/judge/exercises/replica/mutants.ts";
import type { ReplicaModule } from "../../../src/judge/exercises/replica/port.ts";
import type { ReplicaStep } from "../../../src/protocols/joined-log/index.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "derives its answers from the executed commands": {
    onChosen(state, slot, value, machine) {
      let { replica, chosen, waiting } = state;
      if (slot >= replica.next) chosen = withItem(chosen, slot, value);
      const answers = [];
      for (let ready = itemAt(chosen, replica.next); ready !== null; ready = itemAt(chosen, replica.next)) {
        chosen = withoutItem(chosen, replica.next);
        const execution = execute(replica, ready, machine);
        ({ replica } = execution);
        for (const { client, sequence, result } of execution.executed) {
          const wanted = itemAt(waiting, client);
          if (wanted === null || wanted.sequence > sequence) continue;
          if (wanted.sequence === sequence) answers.push({ client, sequence, result });
          waiting = withoutItem(waiting, client);
        }
      }
      return { state: { replica, chosen, waiting }, answers };
    },
  },
  "lets a late copy of an old request push out the new one": {
    onAsked: (state, request) =>
      onAsked({ ...state, waiting: withoutItem(state.waiting, request.client) }, request),
  },
  "does not store a request that the session has passed": {
    onAsked(state, request) {
      const session = itemAt(state.replica.sessions, request.client);
      if (session !== null && request.sequence < session.sequence) return { state, answers: [] };
      return onAsked(state, request);
    },
  },
  "executes one slot, and recurses for the buffered ones": { onChosen: oneByOne },
});

function oneByOne(...[state, slot, value, machine]: Parameters<ReplicaModule["onChosen"]>): ReplicaStep {
  const { next } = state.replica;
  if (slot < next) return { state, answers: [] };
  if (slot > next) return { state: { ...state, chosen: withItem(state.chosen, slot, value) }, answers: [] };
  const one = onChosen({ ...state, chosen: emptyArray }, slot, value, machine);
  const chosen = withoutItem(state.chosen, slot);
  const ready = itemAt(chosen, next + 1);
  if (ready === null) return { ...one, state: { ...one.state, chosen } };
  const more = oneByOne({ ...one.state, chosen }, next + 1, ready, machine);
  return { ...more, answers: [...one.answers, ...more.answers] };
}
