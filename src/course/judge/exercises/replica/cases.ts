import { itemsFrom, sameData } from "../../../../protocols/core/index.ts";
import { bmcCutOff } from "../../../scenarios/multi-paxos/payments.ts";
import type { WardRules } from "../../../scenarios/multi-paxos/ward-log.ts";
import type { Finding, Case, OldRun as Run } from "../../exercise.ts";
import { inScenario, unsafe, withRandomInputs, expected } from "../../cases.ts";
import { show } from "../../sentences.ts";
import type { Json } from "../../plain-data.ts";
import {
  anyValues,
  decisions,
  drawLog,
  many,
  movedOn,
  overtaken,
  whoAsksAgain,
  whoWaits,
  difference,
  referenceCalls,
  historyText,
  type LedgerEvent,
} from "./inputs.ts";
import { fresh } from "./mutants.ts";
import type { Answer, Played, ReplicaCalls, ReplicaEvent, ReplicaState } from "./port.ts";

/** Section 2.1 of *Paxos Made Moderately Complex*, and section 6.3 of Ongaro's thesis. */
export const answering: readonly Case<ReplicaCalls>[] = [
  {
    name: "executes slots in the order of the log, in whatever order they arrive",
    points: 2,
    hint: 2,
    why: "The first payments succeed, and the last one may find the fund empty. So the order must be the same in every ward.",
    run: onHistories((random) => random.shuffle(decisions(drawLog(random, { noOps: 0.1 }))), sameReplica),
  },
  {
    name: "accepts news that arrive twice, and removes what is executed",
    points: 1,
    hint: 2,
    why: "The network can deliver news twice. A table that keeps old slots grows for ever.",
    run: onHistories(
      (random) => {
        const all = decisions(drawLog(random));
        return random.shuffle([...all, ...all.filter(() => random.chance(0.4))]);
      },
      (got, wanted) =>
        sameReplica(got, wanted) ??
        expected(
          "The slots kept for later:",
          itemsFrom(got.state.chosen).map(({ index }) => index),
          itemsFrom(wanted.state.chosen).map(({ index }) => index),
        ),
    ),
  },
  {
    name: "answers each client that waits here, once, when its command is executed",
    points: 2,
    hint: 3,
    why: "The result is known only after all earlier slots. A client that asked another node gets its answer there.",
    run: (module, random) =>
      onHistories(whoWaits, sameAnswers)(module, random) ?? playsAnything(module, random),
  },
  {
    name: "repeats the first result to a client that asks again",
    points: 1,
    hint: 3,
    why: "The answer was lost, so the client asks again. If the command were executed again, it would pay twice.",
    run: onHistories(whoAsksAgain, (got, wanted) => sameAnswers(got, wanted) ?? sameReplica(got, wanted)),
  },
  {
    name: "gives a client no answer to an old command",
    points: 1,
    hint: 3,
    why: "The stored result belongs to the client’s last command. As an answer to an earlier one, it would be wrong.",
    run: (module, random) =>
      onHistories(movedOn, sameAnswers, 40)(module, random) ?? survivesOvertaking(module, random),
  },
  {
    name: "pays once on the evening when a client asks two leaders",
    points: 2,
    isRun: true,
    why: "Bandra is cut off while a payment is under way. Its client asks again in Dadar, and another leader proposes the payment a second time.",
    run: (module, random) => {
      const rules: WardRules = {
        execute(replica, value) {
          const execution = module.execute(replica, value);
          return { ...execution, replica: { ...execution.replica, tenures: replica.tenures } };
        },
      };
      return inScenario("On the evening on which Bandra is cut off", () => {
        const { run, summary } = bmcCutOff.run({ rules, asksAgain: true, seed: random.integer(1, 1000) });
        if (run.violation !== null) return unsafe(run.violation.problem);
        return summary.left.every((left) => left === 0)
          ? null
          : unsafe(
              `the wards have ${summary.left.join(", ")} left of the fund, where nothing should be left.`,
            );
      });
    },
  },
];

function onHistories(
  draw: Parameters<typeof withRandomInputs<ReplicaCalls, readonly LedgerEvent[]>>[0],
  look: (got: Progress, wanted: Progress) => Finding | null,
  times = 12,
): Run<ReplicaCalls> {
  return withRandomInputs(draw, times, (module, history) => {
    let [got, wanted]: readonly [Progress, Progress] = [start, start];
    for (const [nth, event] of history.entries()) {
      [got, wanted] = [after(got, event, module), after(wanted, event, referenceCalls)];
      const finding = look(got, wanted);
      if (finding !== null) {
        const known = history.slice(0, nth + 1);
        const before = historyText(known, clientOf(got, wanted), got.state.replica.next);
        return { ...finding, sentence: `${before} ${finding.sentence}` };
      }
    }
    return null;
  });
}

interface Progress {
  readonly state: ReplicaState;
  readonly answers: readonly Answer[];
}

const start: Progress = { state: fresh, answers: [] };

function after(
  { state, answers }: Progress,
  one: LedgerEvent,
  { onAsked, onChosen }: Pick<ReplicaCalls, "onAsked" | "onChosen">,
): Progress {
  const step = one.kind === "asked" ? onAsked(state, one.wish) : onChosen(state, one.slot, one.value);
  return { state: step.state, answers: [...answers, ...step.answers] };
}

function sameReplica(got: Progress, wanted: Progress): Finding | null {
  return difference(got.state.replica, wanted.state.replica);
}

const sameAnswers = (got: Progress, wanted: Progress): Finding | null => {
  const client = clientOf(got, wanted);
  if (client === null) return null;
  const [is, should] = [got, wanted].map(({ answers }) => answersTo(client, answers));
  return {
    sentence:
      is === should
        ? `It has answered clients in the order ${orderOf(got)}; the order of the log is ${orderOf(wanted)}.`
        : `Client ${client} should have been told ${should}; it has been told ${is}.`,
  };
};

/** The first client whose answers are not as they should be. */
const clientOf = (got: Progress, wanted: Progress): number | null => {
  const nth = [...wanted.answers, null].findIndex(
    (answer, nth) => !sameData(answer, got.answers[nth] ?? null),
  );
  return (wanted.answers[nth] ?? got.answers[nth])?.client ?? null;
};

const answersTo = (client: number, answers: readonly Answer[]): string =>
  answers
    .filter((answer) => answer.client === client)
    .map(({ sequence, result }) => `${show(result)} for its command ${sequence}`)
    .join(", then ") || "nothing";

const orderOf = ({ answers }: Progress): string => answers.map(({ client }) => client).join(", ");

/**
 * Whatever it makes of the old request, no result may be that of another command. If the client hears of its new command only
 * when it asks again, this costs no points.
 */
const survivesOvertaking: Run<ReplicaCalls> = withRandomInputs(overtaken, 12, (module, history) => {
  const got = history.reduce((now, one) => after(now, one, module), start);
  const wanted = history.reduce((now, one) => after(now, one, referenceCalls), start);
  const results = history.reduce((now, one) => after(now, one, answersEverybody), start).answers;
  const wrong = got.answers.find((answer) => !results.some((other) => sameData(other, answer)));
  const last = wanted.answers.at(-1)!;
  if (wrong !== undefined)
    return `${historyText(history, wrong.client)} For its command ${wrong.sequence} it is told ${show(wrong.result)}, which is not the result of this command.`;
  if (!got.answers.some((answer) => sameData(answer, last)))
    return `${historyText(history, last.client)} Client ${last.client} has asked again, and is not told the result of its command ${last.sequence}.`;
  return sameData(got.answers, wanted.answers)
    ? null
    : {
        costs: "nothing",
        sentence:
          "if a late copy of an old request arrives while the client waits for its new command, it gets the old answer, or must ask once more for the new one.",
      };
});

/** All results that clients may be told. */
const answersEverybody: Pick<ReplicaCalls, "onAsked" | "onChosen"> = {
  onAsked: (state) => ({ state, answers: [] }),
  onChosen: (state, slot, value) => {
    const { replica } = referenceCalls.onChosen(state, slot, value).state;
    const answers = itemsFrom(replica.sessions).map(({ index: client, item }) => ({ client, ...item }));
    return { state: { ...state, replica }, answers };
  },
};

const playsAnything: Run<ReplicaCalls> = withRandomInputs<ReplicaCalls, readonly ReplicaEvent<Json>[]>(
  [anyValues, many],
  6,
)((module, history) => {
  const problem = playedWrongly(module.play(history), referenceCalls.play(history));
  return problem === null
    ? null
    : `With a service that keeps one value, and answers with the one before: ${problem}`;
});

function playedWrongly(got: Played, wanted: Played): string | null {
  const due = wanted.answers.find((answer, nth) => !sameData(answer, got.answers[nth]));
  if (due !== undefined) {
    const toldTo = ({ answers }: Played): Played["answers"] =>
      answers.filter(({ client, sequence }) => client === due.client && sequence === due.sequence);
    const [own, wantedOwn] = [toldTo(got), toldTo(wanted)];
    const other = own.find(({ result }) => !sameData(result, due.result));
    const told =
      other !== undefined
        ? `it is told ${text(other.result)}`
        : own.length === 0
          ? "it is told nothing"
          : own.length === wantedOwn.length
            ? "it is told so too early or too late"
            : `it asks again, and should be told ${wantedOwn.length} times in all; it is told ${own.length} times`;
    return `client ${due.client} should be told ${text(due.result)} for its command ${due.sequence}; ${told}.`;
  }
  if (got.answers.length > wanted.answers.length)
    return `clients get ${got.answers.length} answers, and should get ${wanted.answers.length}.`;
  if (got.next !== wanted.next) return `the next slot should be ${wanted.next}; it is ${got.next}.`;
  return sameData(got.holds, wanted.holds)
    ? null
    : `it should hold ${text(wanted.holds)}; it holds ${text(got.holds)}.`;
}

const text = (value: Json): string => JSON.stringify(value);
