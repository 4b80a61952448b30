import type {
  AskedQuestion,
  ParticipantAction,
  InstructorCommand,
  CourseLocation,
  Released,
} from "../../lab/host/room.ts";
import { normaliseAnswer } from "../../lab/shared/room-links.ts";
import { questionKey, isDuplicate, type Participant, type RoomEvent, type RoomState } from "./state.ts";

/** The state of a room is the fold of this function over its event log. */
export function applyEvent(state: RoomState, event: RoomEvent): RoomState {
  switch (event.kind) {
    case "joined": {
      const { participant: id, name, at } = event;
      const fresh = { joinedAt: at, place: null, progressAt: at, hand: null };
      const nothing = { seen: new Map(), answers: new Map(), checks: new Map() };
      return withParticipant({ ...state, joined: id }, { id, name, ...fresh, ...nothing });
    }
    case "reported": {
      const { participant: id, report, at } = event;
      const before = state.participants.get(id);
      if (before === undefined || isDuplicate(state, id, report)) return state;
      const seen = new Map(before.seen).set(report.page, report.number);
      const { question } = state;
      const openKey = question?.isOpen ? questionKey(question.lesson, question.question) : null;
      return withParticipant(state, { ...applyActivity(before, report.deed, at, openKey), seen });
    }
    case "moved":
      return applyMove(state, event.move, event.at);
  }
}

const withParticipant = (state: RoomState, participant: Participant): RoomState => ({
  ...state,
  participants: new Map(state.participants).set(participant.id, participant),
});

function withoutParticipants(state: RoomState, ids: readonly number[]): RoomState {
  const participants = new Map(state.participants);
  for (const id of ids) participants.delete(id);
  return { ...state, participants };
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
    answers: new Map([...other.answers, ...first.answers]),
    checks,
  };
}

/**
 * Applies a participant's report.
 * @param openKey - The key of the open question, whose answer may still be changed; null if there is none.
 */
function applyActivity(
  before: Participant,
  activity: ParticipantAction,
  at: number,
  openKey: string | null,
): Participant {
  switch (activity.kind) {
    case "moved":
      return { ...before, place: activity.place, progressAt: at };
    case "reached":
      return { ...before, round: activity.round, progressAt: at };
    case "chose":
    case "answered": {
      const key = questionKey(activity.lesson, activity.question);
      const mayChange = activity.kind === "chose" && key === openKey;
      if (before.answers.has(key) && !mayChange) return before;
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

function applyMove(state: RoomState, move: InstructorCommand, at: number): RoomState {
  switch (move.kind) {
    case "ask":
      return withNewQuestion(state, {
        lesson: move.lesson,
        question: move.question,
        isOpen: true,
        own: null,
      });
    case "ask own": {
      // Asking the same text again creates a new question.
      const ownQuestions = [...state.ownQuestions, move.own];
      const question = { lesson: "", question: `${ownQuestions.length}`, isOpen: true, own: move.own };
      return { ...withNewQuestion(state, question), ownQuestions };
    }
    case "open question again":
      return withQuestion(state, { isOpen: true, isRightShown: false });
    case "close question":
      return withQuestion(state, { isOpen: false });
    case "show right answer":
      return withQuestion(state, { isRightShown: true });
    case "show answers":
      return withQuestion(state, { shownAnswers: move.answers.map(normaliseAnswer) });
    case "end question":
      return { ...state, question: null };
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
      return { ...withProjectorCleared(state), question: null, endsAt: null, call: null, isOver: true };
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
      return withoutParticipants(withParticipant(state, mergedParticipants(first, other)), [other.id]);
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

const withNewQuestion = (state: RoomState, question: AskedQuestion): RoomState => ({
  ...withProjectorCleared(state),
  question,
});

const withQuestion = (state: RoomState, change: Partial<AskedQuestion>): RoomState => ({
  ...state,
  question: state.question && { ...state.question, ...change },
});

function withCall(state: RoomState, place: CourseLocation): RoomState {
  const number = state.calls + 1;
  // Inviting the class to an exercise also releases it.
  const opened = place.kind === "exercise" ? withReleased(state, "exercises", place.slug) : state;
  return { ...opened, calls: number, call: { number, place }, isOver: false };
}

const atStep = (state: RoomState, step: number, at: number): RoomState => ({
  ...withProjectorCleared(state),
  step,
  // An open question stays open, since participants may still be answering.
  question: state.question?.isOpen ? state.question : null,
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
