/** The export of a room's results as CSV. */
import { currentChoice } from "../lab/shared/cells.ts";
import { recordsToCsv } from "../platform/files/index.ts";
import type { CourseQuestions } from "./plan.ts";
import { isSameQuestion } from "./room/polls.ts";
import { questionKey, type Participant, type Poll, type RoomState } from "./room/state.ts";

const columns = [
  "participant",
  "exercise",
  "points",
  "of",
  "passed",
  "questions answered",
  "question",
  "answer",
  "lesson",
  "correct",
  "poll",
  "had seen the answer",
];

type Row = Readonly<Record<string, string | number>>;

/**
 * There is a row for each participant and attempted exercise (or a single row if they attempted none), followed by a row for each
 * vote, and then for each answer to a question of a lesson that has had no poll.
 */
export function resultsCsv(state: RoomState, questions: CourseQuestions): string {
  const everybody = [...state.participants.values()];
  const polled = new Set(state.polls.map(({ lesson, question }) => questionKey(lesson, question)));
  const answers = [
    ...state.polls.flatMap((poll) => voteRows(state, poll, questions)),
    ...everybody.flatMap(({ name, answers: given }) =>
      [...given]
        .filter(([key]) => !polled.has(key) && !key.startsWith("#"))
        .map(([key, choice]): Row => ({ participant: name, ...markedAnswer(key, choice, questions) })),
    ),
  ];
  // Counting the rows that have a name keeps anonymous votes out. A script may take the count from a participant's last row.
  const named = Map.groupBy(answers, ({ participant }) => participant);
  const rows = [...everybody.flatMap(exerciseRows), ...answers].map((row) =>
    row["participant"] === ""
      ? row
      : { ...row, "questions answered": named.get(row["participant"])?.length ?? 0 },
  );
  // Excel needs the byte order mark.
  return `\uFEFF${recordsToCsv(rows, columns)}`;
}

function voteRows(
  { participants, polls }: RoomState,
  poll: Poll,
  questions: CourseQuestions,
): readonly Row[] {
  const { own, number, votes } = poll;
  const earlier = polls.slice(0, number - 1).filter((one) => isSameQuestion(one, poll)).length;
  // Number repeated custom questions to keep them distinct.
  const question = own && (earlier === 0 ? own.text : `${own.text} (${earlier + 1})`);
  if (own?.isAnonymous) {
    // Sorted, because any other order would identify the participants.
    const choices = [...votes.values()].map(({ choice }) => choice).toSorted((a, b) => a.localeCompare(b));
    return choices.map((answer) => ({ participant: "", question: question!, answer, poll: number }));
  }
  return [...participants.values()].flatMap(({ id, name }): readonly Row[] => {
    const vote = votes.get(id);
    if (vote === undefined) return [];
    const row = { participant: name, poll: number };
    if (question !== null) return [{ ...row, question, answer: vote.choice }];
    const answer = markedAnswer(questionKey(poll.lesson, poll.question), vote.choice, questions);
    return [{ ...row, ...answer, "had seen the answer": yesOrNo(vote.hadSeenAnswer) }];
  });
}

const yesOrNo = (fact: boolean | undefined): string => (fact === undefined ? "" : fact ? "yes" : "no");

/** A question that the course no longer has is listed by its id, and its answer is not marked. */
function markedAnswer(key: string, given: string, questions: CourseQuestions): Row {
  const [lesson = "", id = ""] = key.split("#");
  const known = questions.get(key);
  const answer = currentChoice(given, known?.formerChoices);
  const index = known?.choices.indexOf(answer) ?? -1;
  const correct = yesOrNo(index === -1 ? undefined : index === known?.right);
  return { question: known?.text ?? id, answer, lesson, correct };
}

function exerciseRows({ name: participant, checks }: Participant): readonly Row[] {
  if (checks.size === 0) return [{ participant }];
  return [...checks].map(([exercise, { points, of, failing }]) => ({
    participant,
    exercise,
    points,
    of,
    passed: yesOrNo(failing === null),
  }));
}
