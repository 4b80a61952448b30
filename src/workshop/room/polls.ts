/**
 * The life of a poll: planned, open, closed and revealed.
 *
 * Invariant: a poll's votes are those that reached the room while it was open. Nothing that happens in a lesson changes them.
 */
import type { AskedQuestion, CustomQuestion, ParticipantAction } from "../../lab/host/room.ts";
import { questionKey, type Participant, type Poll, type RoomState, type Vote } from "./state.ts";

type Question = Pick<AskedQuestion, "lesson" | "question" | "own">;

/** The poll that the room has before it, or null. */
export const currentPoll = ({ polls, isPollShown }: RoomState): Poll | null =>
  isPollShown ? polls.at(-1)! : null;

/** The polls that the plan does not ask again. */
export const askedPolls = ({ polls, rehearsedPolls }: RoomState): readonly Poll[] =>
  polls.slice(rehearsedPolls);

export const isSameQuestion = (one: Question, other: Question): boolean =>
  one.own === null
    ? one.lesson === other.lesson && one.question === other.question
    : one.own.text === other.own?.text;

export function withPoll(state: RoomState, change: Partial<Poll>): RoomState {
  const poll = currentPoll(state);
  return poll === null
    ? state
    : { ...state, polls: state.polls.with(poll.number - 1, { ...poll, ...change }) };
}

export const withAnswerRevealed = (state: RoomState): RoomState =>
  withPoll(state, { isOpen: false, isRightShown: true, revealedTo: state.joined });

/** Once a poll has left the screen, the lesson shows its answer. */
export const withoutPoll = (state: RoomState): RoomState => ({
  ...withAnswerRevealed(state),
  isPollShown: false,
});

/** If the current poll has the same question, its answer stays hidden, so that the room can argue and vote again. */
export function withNewPoll(state: RoomState, question: Question): RoomState {
  const current = currentPoll(state);
  const isRepeat = current !== null && isSameQuestion(current, question);
  const { polls } = isRepeat ? withPoll(state, { isOpen: false }) : withoutPoll(state);
  const poll: Poll = { ...question, number: polls.length + 1, isOpen: true, revealedTo: 0, votes: new Map() };
  return { ...state, polls: [...polls, poll], isPollShown: true };
}

/** A custom question's id is its position among the custom polls, counted from 1. */
export const customQuestion = ({ polls }: RoomState, own: CustomQuestion): Question => ({
  lesson: "",
  question: `${polls.filter((poll) => poll.own !== null).length + 1}`,
  own,
});

export function withVote(
  state: RoomState,
  { id, answers, skipped }: Participant,
  { poll: number, choice }: Extract<ParticipantAction, { kind: "voted" }>,
): RoomState {
  const poll = currentPoll(state);
  if (poll?.number !== number || !poll.isOpen) return state;
  const key = questionKey(poll.lesson, poll.question);
  const wasRevealed = state.polls.some((one) => isSameQuestion(one, poll) && id <= one.revealedTo);
  const hadSeenAnswer = poll.own === null && (answers.has(key) || skipped.has(key) || wasRevealed);
  return withPoll(state, { votes: new Map(poll.votes).set(id, { choice, hadSeenAnswer }) });
}

/** A page also saves a vote as the answer in its lesson, and reports that. Such a report says nothing about what the voter has seen. */
export function isEchoOfVote(state: RoomState, id: number, key: string): boolean {
  const current = currentPoll(state);
  return state.polls.some(
    (poll) =>
      questionKey(poll.lesson, poll.question) === key &&
      (poll.votes.has(id) || (poll === current && !poll.isRightShown)),
  );
}

/** Changes the votes of the polls that have names. If an anonymous tally changed with a participant, it would tell their answer. */
export function withNamedVotes(state: RoomState, change: (votes: Map<number, Vote>) => void): RoomState {
  const polls = state.polls.map((poll) => {
    if (poll.own?.isAnonymous) return poll;
    const votes = new Map(poll.votes);
    change(votes);
    return { ...poll, votes };
  });
  return { ...state, polls };
}

/** Up to release 0.6, a question's result was the participants' answers to it. This makes them the votes of its last poll. */
export function withAnswersAsVotes(state: RoomState): RoomState {
  const keys = state.polls.map(({ lesson, question }) => questionKey(lesson, question));
  const polls = state.polls.map((poll, index) => {
    const votes = new Map<number, Vote>();
    for (const { id, answers } of state.participants.values()) {
      const choice = answers.get(keys[index]!);
      if (choice !== undefined && keys.lastIndexOf(keys[index]!) === index) votes.set(id, { choice });
    }
    return { ...poll, votes };
  });
  const participants = new Map(state.participants);
  for (const [id, one] of participants)
    participants.set(id, {
      ...one,
      answers: new Map([...one.answers].filter(([key]) => !keys.includes(key))),
    });
  return { ...state, polls, participants };
}
