import { formatBallot, sameData } from "../../../../protocols/core/index.ts";
import type { AcceptorState, Message } from "../../../../protocols/single-decree/index.ts";
import { acceptorThatWrites, type WriteRule } from "../../../scenarios/paxos/roles.ts";
import { ballotOf } from "../../../scenarios/learner-functions.ts";
import { exerciseWithPort, functionsOfRole, type Case, type Run, type Problem } from "../../exercise.ts";
import { acceptorState, acceptorTransition } from "../../shapes.ts";
import {
  expectMessages,
  sentMessages,
  persistedValues,
  anyPasses,
  firstFinding,
  type SentMessage,
} from "../../cases.ts";
import { show } from "../../sentences.ts";
import type { AcceptorCalls } from "../acceptor/port.ts";
import { holds, isHint, waysToBe, withInputs, type Input } from "../acceptor/inputs.ts";
import { agreementWithCrashes } from "../acceptor/agreement.ts";
import { mutants } from "./mutants.ts";
import { port, type DurableModule } from "./port.ts";
import { promises, refusals, repetitions, votes, type ReachState, type CheckedStep } from "./inputs.ts";

const afterPromise = { promised: ballotOf(1, 2), accepted: null };

export const exercise = exerciseWithPort(port, {
  harm: "two plans can be chosen",
  answers: { initial: acceptorState, onPrepare: acceptorTransition, onAccept: acceptorTransition },
  cases: [
    // What an acceptor must write, and when (*Paxos Made Simple*, sections 2.2 and 2.5).
    {
      name: "promises, accepts and refuses as before",
      points: 2,
      hint: { none: "The exercise before this one is about it." },
      why: "A disk is not enough. The answers must be right too.",
      run: onSteps([promises, votes, repetitions, refusals], (module, checked) => {
        const { what, step, before, after, heard } = checked;
        const known = isRefused(checked) ? before : after;
        return (
          (isRefused(checked)
            ? null
            : expectMessages(
                what,
                step,
                heard,
                (sent) => isHint(sent, known.promised!) || isExtra(sent, heard),
              )) ?? holds(module, `${what}. Afterwards`, step.state, known)
        );
      }),
    },
    {
      name: "writes its whole state with a promise",
      points: 2,
      hint: 1,
      why: "A write replaces everything on the disk. If the disk holds the promise without the vote, the next proposer hears that nothing was accepted.",
      run: onSteps([promises], leftOnDisk),
    },
    {
      name: "writes its whole state with a vote",
      points: 2,
      hint: 1,
      why: "If the vote is on disk without its promise, a lower proposal can be accepted after a crash. If the promise is there without the vote, a chosen value can be forgotten.",
      run: onSteps([votes], leftOnDisk),
    },
    {
      name: "sends nothing that its disk does not know",
      costs: "half",
      points: 3,
      hint: 2,
      why: "The power can fail right after a message has left. Its receiver then relies on something that the acceptor has forgotten.",
      run: onSteps([promises, votes, repetitions, refusals], (module, { what, before, step }) => {
        // Before the step, the disk contains the earlier promises and votes.
        let onDisk: State | null = null;
        for (const effect of step.effects) {
          if (effect.kind === "persist") onDisk = effect.value;
          if (effect.kind !== "send") continue;
          const relied = reliedOn(effect.message);
          if (relied === null) continue;
          const needed = { ...before, ...relied };
          if (onDisk === null ? sameData(needed, before) : holds(module, what, onDisk, needed) === null)
            continue;
          return `${what}, says “${show(effect.message)}”, and the power fails: its disk knows of ${show(onDisk ?? before)} only.`;
        }
        return null;
      }),
    },
    {
      name: "writes once in a step, for any number of messages",
      points: 1,
      hint: 2,
      why: "On a real disk, the write takes most of the time of a vote. One write is enough for all messages of a step.",
      run: onSteps([promises, votes], (_, { what, step }) => {
        const times = persistedValues(step).length;
        return times <= 1 ? null : `${what}, and writes ${times} times.`;
      }),
    },
    sparesDisk(
      "writes nothing when it refuses",
      "A refusal changes nothing. If it costs a write, many late proposers slow down the present one.",
      refusals,
    ),
    sparesDisk(
      "writes nothing when it repeats an answer",
      "Messages can arrive twice. Send the answer again; the disk knows it already.",
      repetitions,
    ),
    // All orders of messages, and crashes at every moment.
    {
      name: "one acceptor, two proposers and two crashes never choose two plans",
      points: 2,
      isRun: true,
      why: "The power fails in the middle of a step, and the acceptor restarts with its last write. Others may have heard more than that.",
      run: agreementWithCrashes,
    },
    {
      name: "three acceptors and a crash at any moment never choose two plans",
      points: 2,
      isRun: true,
      why: "A majority survives the loss of one acceptor. It does not survive one that returns and has forgotten its vote.",
      run: agreementWithCrashes,
    },
  ],
  mutants,
  lessonFunctions: {
    ...functionsOfRole<DurableModule>("durableAcceptor", ["onPrepare", "onAccept"]),
    mustWrite: {
      build: (mustWrite: WriteRule) => ({ durableAcceptor: () => acceptorThatWrites(mustWrite) }),
      examples: [
        [[{ promised: null, accepted: null }, afterPromise], true, "A proposer relies on this promise."],
        [
          [afterPromise, { ...afterPromise, accepted: { ballot: ballotOf(1, 2), value: "drains" } }],
          true,
          "This vote may choose a plan.",
        ],
        [[afterPromise, afterPromise], false, "Nothing has changed, as after a refusal."],
      ],
    },
  },
});

type State = AcceptorState<string>;

/** Checks all these steps with all inputs. */
function onSteps(
  kinds: readonly ((module: AcceptorCalls, input: Input, bring: ReachState) => readonly CheckedStep[])[],
  look: (module: AcceptorCalls, checked: CheckedStep) => Problem,
): Run<AcceptorCalls> {
  return withInputs((module, input) =>
    anyPasses(
      waysToBe(module).map(
        (bring) => () =>
          firstFinding(
            kinds.flatMap((stepsOf) => stepsOf(module, input, bring)),
            (checked) => look(module, checked),
          ),
      ),
    ),
  );
}

/** Whether it has refused a request that it may refuse. */
function isRefused({ step, mayRefuse = false }: CheckedStep): boolean {
  return mayRefuse && sentMessages(step).every(({ message }) => (message as Message<string>).kind === "nack");
}

/** A message about a vote may go to any node. */
const isExtra = ({ to, message }: SentMessage, heard: readonly SentMessage[]): boolean =>
  (message as Message<string>).kind === "accepted" &&
  heard.every((sent) => sent.to !== to && sameData(sent.message, message));

/** Checks what is on disk after a step. */
function leftOnDisk(module: AcceptorCalls, checked: CheckedStep): Problem {
  const { what, step, before, after } = checked;
  if (isRefused(checked)) return null;
  const onDisk = persistedValues(step).at(-1);
  if (onDisk !== undefined)
    return holds(module, `${what}. When it comes back from a power cut`, onDisk as State, after);
  const known = [before.promised, before.accepted?.ballot].find(
    (ballot) => ballot?.round === after.promised?.round && !sameData(ballot, after.promised),
  );
  if (known === undefined) return `${what}: nothing is written.`;
  return {
    sentence: `${what}: nothing is written. Its disk knows ballot ${formatBallot(known ?? null)}, which has the same round and is another ballot.`,
    why: "A ballot is a round and a node. Two nodes can lead ballots of the same round, and a promise or a vote for one of them is none for the other.",
  };
}

/** What an acceptor must remember after a restart because of this message; null if nothing. */
function reliedOn(message: Message<string>): Partial<State> | null {
  switch (message.kind) {
    case "promise":
      return { promised: message.ballot, accepted: message.accepted };
    case "accepted":
      return { promised: message.ballot, accepted: { ballot: message.ballot, value: message.value } };
    case "nack":
    case "prepare":
    case "accept":
    case "chosen":
      return null;
  }
}

function sparesDisk(name: string, why: string, stepsOf: typeof repetitions): Case<AcceptorCalls> {
  return {
    name,
    points: 1,
    hint: 3,
    why,
    run: onSteps([stepsOf], (_, { what, step, before }) =>
      persistedValues(step).length === 0
        ? null
        : `${what}: its disk knows all of that already (promise of ${formatBallot(before.promised)}), and it writes again.`,
    ),
  };
}
