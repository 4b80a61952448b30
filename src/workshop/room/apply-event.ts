import type { ParticipantAction, CourseLocation, Released } from "../../lab/host/room.ts";
import { normaliseAnswer } from "../../lab/shared/room-links.ts";
import {
  currentPoll,
  customQuestion,
  isEchoOfVote,
  withAnswerRevealed,
  withAnswersAsVotes,
  withNamedVotes,
  withNewPoll,
  withoutPoll,
  withPoll,
  withVote,
} from "./polls.ts";
import {
  questionKey,
  isDuplicate,
  type Move,
  type Participant,
  type RoomEvent,
  type RoomState,
} from "./state.ts";

/** A page sends its moves one at a time, so only the last few can come again. */
const maxMoveIds = 100;

/** The state of a room is the fold of this function over its event log. */
export function applyEvent(state: RoomState, event: RoomEvent): RoomState {
  switch (event.kind) {
    case "joined": {
      const { participant: id, name, at } = event;
      const fresh = { joinedAt: at, place: null, progressAt: at, hand: null, isActive: false };
      const nothing = { seen: new Map(), answers: new Map(), skipped: new Set<string>(), checks: new Map() };
      return withParticipant({ ...state, joined: id }, { id, name, ...fresh, ...nothing });
    }
    case "reported": {
      const { participant: id, report, at } = event;
      const before = state.participants.get(id);
      if (before === undefined || isDuplicate(state, id, report)) return state;
      const seen = new Map(before.seen).set(report.page, report.number);
      const { deed } = report;
      // Being active, or making progress, would show the instructor who has just voted.
      if (deed.kind === "voted" && state.polls[deed.poll - 1]?.own?.isAnonymous)
        return withVote(withParticipant(state, { ...before, seen }), before, deed);
      const after = withParticipant(state, {
        ...applyActivity(state, before, deed, at),
        seen,
        isActive: true,
      });
      return deed.kind === "voted" ? withVote(after, before, deed) : after;
    }
    case "moved": {
      const { id } = event.move;
      const moveIds = id === undefined ? state.moveIds : [...state.moveIds.slice(1 - maxMoveIds), id];
      return { ...applyMove(state, event.move, event.at), moveIds };
    }
  }
}

const withParticipant = (state: RoomState, participant: Participant): RoomState => ({
  ...state,
  participants: new Map(state.participants).set(participant.id, participant),
});

function withoutParticipants(state: RoomState, ids: readonly number[]): RoomState {
  const participants = new Map(state.participants);
  for (const id of ids) participants.delete(id);
  return withNamedVotes({ ...state, participants }, (votes) => ids.forEach((id) => votes.delete(id)));
}

function withChange(state: RoomState, id: number, change: Partial<Participant>): RoomState {
  const participant = state.participants.get(id);
  return participant === undefined ? state : withParticipant(state, { ...participant, ...change });
}

/** Merges two entries. Conflicts go to the first, except that the better score and the more recent location win. */
function mergedParticipants(first: Participant, other: Participant): Participant {
  const checks = new Map(other.checks);
  for (const [exercise, check] of first.checks)
    if (check.points >= (checks.get(exercise)?.points ?? 0)) checks.set(exercise, check);
  return {
    ...first,
    place: first.progressAt >= other.progressAt ? first.place : other.place,
    round: Math.max(first.round ?? 0, other.round ?? 0) || undefined,
    progressAt: Math.max(first.progressAt, other.progressAt),
    seen: new Map([...other.seen, ...first.seen]),
    isActive: first.isActive || other.isActive,
    answers: new Map([...other.answers, ...first.answers]),
    skipped: first.skipped.union(other.skipped),
    checks,
  };
}

function applyActivity(
  state: RoomState,
  before: Participant,
  activity: ParticipantAction,
  at: number,
): Participant {
  switch (activity.kind) {
    case "moved":
      return { ...before, place: activity.place, progressAt: at };
    case "reached":
      return { ...before, round: activity.round, progressAt: at };
    case "voted":
      return { ...before, progressAt: at };
    case "skipped":
      return {
        ...before,
        skipped: new Set(before.skipped).add(questionKey(activity.lesson, activity.question)),
      };
    case "chose":
    case "answered": {
      const key = questionKey(activity.lesson, activity.question);
      const poll = currentPoll(state);
      const mayChange =
        activity.kind === "chose" && poll?.isOpen && key === questionKey(poll.lesson, poll.question);
      if (before.answers.has(key) && !mayChange) return before;
      if (state.recordsVotes && isEchoOfVote(state, before.id, key)) return before;
      return { ...before, answers: new Map(before.answers).set(key, activity.choice), progressAt: at };
    }
    case "checked": {
      const { exercise, points, of, failing, idea, text } = activity;
      const last = before.checks.get(exercise);
      const isSame = last !== undefined && failing !== null && last.failing === failing;
      const check = { at, points, of, failing, idea, text, failingSince: isSame ? last.failingSince : at };
      const isBetter = points > (last?.points ?? 0);
      return {
        ...before,
        checks: new Map(before.checks).set(exercise, check),
        progressAt: isBetter ? at : before.progressAt,
      };
    }
    case "hand":
      return {
        ...before,
        hand: activity.question === null ? null : { question: activity.question, since: at },
      };
  }
}

function applyMove(state: RoomState, move: Move, at: number): RoomState {
  switch (move.kind) {
    case "count answers as votes":
      return { ...withAnswersAsVotes(state), recordsVotes: true };
    case "ask":
      return withNewPoll(withProjectorCleared(state), {
        lesson: move.lesson,
        question: move.question,
        own: null,
      });
    case "ask own":
      return withNewPoll(withProjectorCleared(state), customQuestion(state, move.own));
    case "open question again":
      return withPoll(state, { isOpen: true, isRightShown: false });
    case "close question":
      return withPoll(state, { isOpen: false });
    case "show right answer":
      return withAnswerRevealed(state);
    case "show answers":
      return withPoll(state, { shownAnswers: move.answers.map(normaliseAnswer) });
    case "end question":
      return withoutPoll(state);
    case "show solution":
      return { ...state, shown: move.shown, isCodeShown: false };
    case "show code":
      return { ...state, isCodeShown: move.isShown };
    case "new code":
      // The code is secret, so it is stored outside the event log.
      return state;
    case "door":
      return { ...state, isDoorOpen: move.isOpen };
    case "end workshop":
      return { ...withProjectorCleared(withoutPoll(state)), endsAt: null, call: null, isOver: true };
    case "timer":
      return {
        ...state,
        endsAt: move.minutes === null ? null : at + move.minutes * 60_000,
        began: state.began ?? { step: at, plan: at },
      };
    case "more time":
      return { ...state, endsAt: Math.max(state.endsAt ?? at, at) + move.minutes * 60_000 };
    case "call":
      return withCall(state, move.place);
    case "release":
      return withReleased(state, move.what === "exercise" ? "exercises" : "solutions", move.slug);
    case "take hand":
      return withChange(state, move.participant, { hand: null });
    case "rename":
      return withChange(state, move.participant, { name: move.name });
    case "remove":
      return withoutParticipants(state, [move.participant]);
    case "remove all":
      return withoutParticipants(state, move.participants);
    case "unite": {
      const [first, other] = [move.participant, move.other].map((id) => state.participants.get(id));
      if (first === undefined || other === undefined || first === other) return state;
      const united = withNamedVotes(withParticipant(state, mergedParticipants(first, other)), (votes) => {
        const vote = votes.get(first.id) ?? votes.get(other.id);
        if (vote !== undefined) votes.set(first.id, vote);
      });
      return withoutParticipants(united, [other.id]);
    }
    case "step":
      return atStep(state, move.step, at);
  }
}

/** Clears whatever is overlaid on the projector. */
const withProjectorCleared = (state: RoomState): RoomState => ({
  ...state,
  shown: null,
  isCodeShown: false,
  isOver: false,
});

function withCall(state: RoomState, place: CourseLocation): RoomState {
  const number = state.calls + 1;
  // Inviting the class to an exercise also releases it.
  const opened = place.kind === "exercise" ? withReleased(state, "exercises", place.slug) : state;
  return { ...opened, calls: number, call: { number, place }, isOver: false };
}

const atStep = (state: RoomState, step: number, at: number): RoomState => ({
  // An open question stays open, since participants may still be answering.
  ...withProjectorCleared(currentPoll(state)?.isOpen ? state : withoutPoll(state)),
  step,
  rehearsedPolls: step === 0 && (state.step > 1 || state.isOver) ? state.polls.length : state.rehearsedPolls,
  // The timer belongs to the step that started it.
  endsAt: step === state.step ? state.endsAt : null,
  call: step === state.step ? state.call : null,
  began: { step: at, plan: step === 0 || state.began === null ? at : state.began.plan },
  stepsLeftAt: new Map(state.stepsLeftAt).set(state.step, at),
});

function withReleased(state: RoomState, list: keyof Released, slug: string): RoomState {
  const { released } = state;
  return { ...state, released: { ...released, [list]: [...new Set([...released[list], slug])] } };
}
