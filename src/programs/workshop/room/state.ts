import type {
  AskedQuestion,
  ParticipantAction,
  InstructorCommand,
  CustomQuestion,
  CourseLocation,
  Released,
  SequencedAction,
  ShownSolution,
} from "../../lab/host/room.ts";
import { normaliseAnswer } from "../../lab/shared/room-links.ts";

/**
 * An entry in the room's event log: a participant joined, a participant reported activity, or the instructor acted
 * ("moved"). `at` is a Unix time in milliseconds.
 */
export type RoomEvent =
  | { readonly kind: "joined"; readonly at: number; readonly participant: number; readonly name: string }
  | {
      readonly kind: "reported";
      readonly at: number;
      readonly participant: number;
      readonly report: SequencedAction;
    }
  | { readonly kind: "moved"; readonly at: number; readonly move: InstructorCommand };

export interface LastCheck {
  readonly at: number;
  readonly points: number;
  readonly of: number;
  readonly failing: string | null;
  /** The time since which the same check has been the first to fail. */
  readonly failingSince: number;
  readonly idea: string | null;
  readonly text: string;
}

export interface Participant {
  readonly id: number;
  readonly name: string;
  readonly joinedAt: number;
  readonly place: CourseLocation | null;
  /** When they last made progress by navigating, answering a question or improving their score. */
  readonly progressAt: number;
  readonly hand: { readonly question: string; readonly since: number } | null;
  /** The highest sequence number received from each of their pages, used to deduplicate reports. */
  readonly seen: ReadonlyMap<string, number>;
  readonly answers: ReadonlyMap<string, string>;
  readonly checks: ReadonlyMap<string, LastCheck>;
}

/** The state of a room. Invariant: it is a pure function of the event log. */
export interface RoomState {
  readonly participants: ReadonlyMap<number, Participant>;
  /** The number of participants who have ever joined. Ids are never reused. */
  readonly joined: number;
  readonly question: AskedQuestion | null;
  /** When the timer expires. */
  readonly endsAt: number | null;
  /** The number of invitations so far, which is used to number them. */
  readonly calls: number;
  /** The instructor's current invitation to a section or exercise. It expires when the step changes. */
  readonly call: { readonly number: number; readonly place: CourseLocation } | null;
  readonly released: Released;
  readonly step: number;
  /** When the current step and the first step began; null until the plan starts. */
  readonly began: { readonly step: number; readonly plan: number } | null;
  /** When each step of the plan was last left. */
  readonly stepsLeftAt: ReadonlyMap<number, number>;
  /** The participant's solution that is shown on the projector. */
  readonly shown: ShownSolution | null;
  readonly isCodeShown: boolean;
  /** Whether new participants may join. */
  readonly isDoorOpen: boolean;
  readonly isOver: boolean;
  /** The instructor's custom questions, whose ids are their 1-based positions in this list. */
  readonly ownQuestions: readonly CustomQuestion[];
}

export const emptyRoom: RoomState = {
  participants: new Map(),
  joined: 0,
  question: null,
  endsAt: null,
  calls: 0,
  call: null,
  released: { exercises: [], solutions: [] },
  step: 0,
  began: null,
  stepsLeftAt: new Map(),
  shown: null,
  isCodeShown: false,
  isDoorOpen: true,
  isOver: false,
  ownQuestions: [],
};

/** Identifies a question within the course. */
export const questionKey = (lesson: string, question: string): string => `${lesson}#${question}`;

/** Whether a report is a duplicate. Each page sends its reports in order, so the highest sequence number suffices. */
export function isDuplicate(
  state: RoomState,
  participant: number,
  { page, number }: SequencedAction,
): boolean {
  return (state.participants.get(participant)?.seen.get(page) ?? 0) >= number;
}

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
