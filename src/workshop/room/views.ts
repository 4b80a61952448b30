import type {
  JoinInfo,
  InstructorView,
  Need,
  OverallView,
  CourseLocation,
  ProjectorView,
  ParticipantSummary,
  Released,
  PublicRoomInfo,
  RoomView,
  CommonMistake,
} from "../../lab/host/room.ts";
import type { Plan, CourseQuestions } from "../plan.ts";
import { askedPolls, currentPoll } from "./polls.ts";
import {
  heldQuestions,
  questionForRoom,
  questionSummary,
  offeredQuestion,
  withoutVotes,
} from "./questions.ts";
import { type Participant, type RoomState } from "./state.ts";

/** Settings that are fixed while the server runs. */
export interface RoomSettings {
  readonly room: string;
  /** The URL for participants. */
  readonly address: () => string;
  readonly plan: Plan | null;
  readonly questions: CourseQuestions;
  /** The starter code of each exercise, by slug. */
  readonly exercises: ReadonlyMap<string, string>;
}

/** The inputs from which all views of the room are computed. */
export interface Snapshot {
  readonly settings: RoomSettings;
  readonly state: RoomState;
  readonly version: number;
  readonly now: number;
  /** When each participant last polled since the server started. */
  readonly lastHeard: ReadonlyMap<number, number>;
  /** When the server started. Nobody counts as offline for the time before that. */
  readonly openedAt: number;
}

const timeLeft = ({ endsAt }: RoomState, now: number): number | null =>
  endsAt === null ? null : Math.max(0, endsAt - now);

/** What has been released so far; null if everything is open because the plan does not use releases. */
const released = ({ plan }: RoomSettings, state: RoomState): Released | null =>
  plan?.releases === true ? state.released : null;

/** The exercises outside the plan. They are unlocked once a participant has solved an exercise, so that nobody has to wait. */
function furtherExercises({ plan, exercises }: RoomSettings, participant: Participant): readonly string[] {
  const hasSolved = [...participant.checks.values()].some(({ failing }) => failing === null);
  if (plan === null || !hasSolved) return [];
  const planned = new Set(plan.steps.map(({ place }) => place?.slug));
  return [...exercises.keys()].filter((slug) => !planned.has(slug));
}

/**
 * The class's current position: the plan's current step or, without a plan, the target of the last invitation. During a
 * break it is the preceding position, or the first one if there is none.
 */
export function currentLocation({ plan }: RoomSettings, { step, call }: RoomState): CourseLocation | null {
  if (plan === null) return call?.place ?? null;
  const places = plan.steps.map(({ place }) => place);
  return places.slice(0, step + 1).findLast(Boolean) ?? places.find(Boolean) ?? null;
}

const clusterStepOf = ({ plan }: RoomSettings, { step, isOver }: RoomState): Pick<RoomView, "clusterStep"> =>
  plan?.steps[step]?.cluster && !isOver ? { clusterStep: step } : {};

/** Whether the plan opens with games, and the room is before or between them with no page of the course to be on. */
function isInLobby({ plan }: RoomSettings, { step, isOver }: RoomState): boolean {
  if (plan === null || isOver) return false;
  const firstPage = plan.steps.findIndex(({ place }) => place !== null);
  const opening = firstPage === -1 ? plan.steps : plan.steps.slice(0, firstPage);
  return opening.some(({ cluster }) => cluster) && step < opening.length && !opening[step]!.cluster;
}

export const roomFront = (settings: RoomSettings, state: RoomState): PublicRoomInfo => ({
  room: settings.room,
  released: released(settings, state),
  held: heldQuestions(settings.plan, state),
  isEmpty: state.participants.size === 0,
});

export function roomView({ settings, state, version, now }: Snapshot, participant: Participant): RoomView {
  const poll = currentPoll(state);
  const step = settings.plan?.steps[state.step];
  const choices = questionForRoom(settings.questions, state)?.choices;
  return {
    version,
    room: settings.room,
    released: released(settings, state),
    name: participant.name,
    id: participant.id,
    left: timeLeft(state, now),
    held: heldQuestions(settings.plan, state),
    question: poll && withoutVotes(poll),
    answer: poll?.votes.get(participant.id)?.choice ?? null,
    ...offeredQuestion(settings.questions, poll),
    answers: choices?.map(({ choice, count, before }) => ({ choice, count, before })) ?? null,
    call: state.call,
    present: currentLocation(settings, state),
    pause: step && step.place === null ? step.title : null,
    ...clusterStepOf(settings, state),
    ...(isInLobby(settings, state) && { isInLobby: true }),
    isOver: state.isOver,
    further: furtherExercises(settings, participant),
    hasHandUp: participant.hand !== null,
  };
}

function overallView(snapshot: Snapshot): Omit<OverallView, "question" | keyof JoinInfo> {
  const { settings, state, lastHeard, version, now } = snapshot;
  const isPresent = (id: number): boolean =>
    now - (lastHeard.get(id) ?? -Infinity) < stuckAfter.offline * minute;
  const present = [...state.participants.keys()].filter(isPresent).length;
  const { shown, isCodeShown, isOver } = state;
  return { version, room: settings.room, left: timeLeft(state, now), present, shown, isCodeShown, isOver };
}

/** The section or exercise of the current step; null during a break. */
const stepLocation = (settings: RoomSettings, state: RoomState): CourseLocation | null =>
  settings.plan === null
    ? currentLocation(settings, state)
    : (settings.plan.steps[state.step]?.place ?? null);

function progressIn(
  place: CourseLocation | null,
  { checks, place: own }: Participant,
): ParticipantSummary["progress"] {
  if (place?.kind !== "exercise") return null;
  const check = checks.get(place.slug);
  if (check?.failing === null) return "solved";
  return check !== undefined || own?.slug === place.slug ? "trying" : "not begun";
}

export function instructorView(snapshot: Snapshot): Omit<InstructorView, "projectorKey" | keyof JoinInfo> {
  const { settings, state, now } = snapshot;
  const everybody = [...state.participants.values()];
  const { plan } = settings;
  const place = stepLocation(settings, state);
  const since = workingSince(settings, state);
  const participants = everybody.map((participant): ParticipantSummary => {
    const progress = progressIn(place, participant);
    const isDone = (progress ?? progressIn(participant.place, participant)) === "solved";
    const lastHeard = snapshot.lastHeard.get(participant.id) ?? snapshot.openedAt;
    return {
      id: participant.id,
      name: participant.name,
      place: participant.place?.title ?? null,
      need: needOf(participant, lastHeard, isDone ? now : (since ?? now), now),
      progress,
      ...(participant.round !== undefined && { round: participant.round }),
      joinedMinutesAgo: Math.floor((now - participant.joinedAt) / minute),
      isIdle: !participant.isActive,
    };
  });
  return {
    ...overallView(snapshot),
    isDoorOpen: state.isDoorOpen,
    calls: state.calls,
    participants,
    places: groupByLocation(everybody, plan),
    question: questionSummary(settings.questions, state),
    ideas: commonMistakes(settings, everybody),
    asked: askedPolls(state).map(({ lesson, question, own }) => ({ lesson, question, own })),
    plan: plan && {
      title: plan.title,
      steps: plan.steps,
      at: state.step,
      late: minutesLate(plan, state, now),
    },
    released: released(settings, state),
  };
}

const minute = 60_000;

/** When the last break or talk ended; null during one and after the workshop. */
function workingSince({ plan }: RoomSettings, { step, stepsLeftAt, isOver }: RoomState): number | null {
  const isBreak = (index: number): boolean => plan?.steps[index]?.place === null;
  if (isOver || isBreak(step)) return null;
  return Math.max(0, ...[...stepsLeftAt].filter(([index]) => isBreak(index)).map(([, at]) => at));
}

/** A longer delay is taken to mean that the room was started on another day, and is not reported. */
const maxMinutesLate = 120;

function minutesLate({ steps }: Plan, { step, began }: RoomState, now: number): number {
  if (began === null) return 0;
  const planned = steps.slice(0, step).reduce((sum, { minutes }) => sum + minutes, 0);
  const over = Math.max(0, (now - began.step) / minute - (steps[step]?.minutes ?? 0));
  const late = Math.round((began.step - began.plan) / minute - planned + over);
  return late > maxMinutesLate ? 0 : Math.max(0, late);
}

/** The participants at each location: first the plan's locations in order, even if empty, and then any others. */
function groupByLocation(everybody: readonly Participant[], plan: Plan | null): InstructorView["places"] {
  const names = new Map<string, string[]>();
  for (const { place } of plan?.steps ?? []) if (place !== null) names.set(place.title, []);
  for (const { place, name } of everybody) {
    if (place !== null) names.set(place.title, [...(names.get(place.title) ?? []), name]);
  }
  return [...names].map(([title, there]) => ({ title, names: there }));
}

export function projectorView(snapshot: Snapshot): Omit<ProjectorView, keyof JoinInfo> {
  const { settings, state } = snapshot;
  const place = stepLocation(settings, state);
  const { shown } = state;
  return {
    ...overallView(snapshot),
    title: settings.plan?.steps[state.step]?.title ?? place?.title ?? null,
    place,
    ...clusterStepOf(settings, state),
    ...(state.step === 0 && place === null && { isOpening: true }),
    solved: [...state.participants.values()].filter(
      (participant) => progressIn(place, participant) === "solved",
    ).length,
    question: questionForRoom(settings.questions, state),
    shown: shown && !shown.isExplained ? { ...shown, idea: "" } : shown,
  };
}

/** A mistake is listed only if this many people made it, so that a projected example does not single anyone out. */
const minPeoplePerMistake = 2;

const stripWhitespace = (text: string): string => text.replaceAll(/\s/g, "");

/** Groups failing solutions by the known mistake that they match, or else by their first failing check. */
function commonMistakes(
  { exercises }: RoomSettings,
  everybody: readonly Participant[],
): readonly CommonMistake[] {
  const stubs = new Map([...exercises].map(([slug, stub]) => [slug, stripWhitespace(stub)]));
  const groups = new Map<string, { exercise: string; idea: string; texts: string[] }>();
  for (const { checks } of everybody) {
    for (const [exercise, { failing, idea, text }] of checks) {
      // Unchanged starter code does not reflect a misconception.
      if (failing === null || stripWhitespace(text) === stubs.get(exercise)) continue;
      const description = idea ?? `fails the check: ${failing}`;
      const key = `${exercise} ${description}`;
      const group = groups.get(key) ?? { exercise, idea: description, texts: [] };
      group.texts.push(text);
      groups.set(key, group);
    }
  }
  return [...groups.values()]
    .filter(({ texts }) => texts.length >= minPeoplePerMistake)
    .toSorted((a, b) => b.texts.length - a.texts.length)
    .map(({ exercise, idea, texts }) => ({ exercise, idea, count: texts.length, example: texts[0]! }));
}

/** The thresholds, in minutes, after which a participant counts as stuck. */
const stuckAfter = { sameCheck: 4, noProgress: 8, offline: 1 } as const;

/**
 * Why a participant may need help, or null if there is no sign of it. A raised hand takes precedence.
 *
 * @param lastHeard - When their page last polled.
 * @param since - When the current working period began. Earlier inactivity does not count.
 */
function needOf(participant: Participant, lastHeard: number, since: number, now: number): Need | null {
  const minutesSince = (moment: number): number => Math.floor((now - Math.max(moment, since)) / minute);
  const { hand, checks, progressAt } = participant;
  if (hand !== null)
    return { kind: "hand", question: hand.question, minutes: Math.floor((now - hand.since) / minute) };
  const offline = minutesSince(lastHeard);
  if (offline >= stuckAfter.offline) return { kind: "offline", minutes: offline };
  const latest = [...checks.values()].toSorted((a, b) => b.at - a.at)[0];
  if (latest?.failing && latest.at >= progressAt) {
    const minutes = minutesSince(latest.failingSince);
    if (minutes >= stuckAfter.sameCheck) return { kind: "same check", check: latest.failing, minutes };
  }
  const idleMinutes = minutesSince(progressAt);
  return idleMinutes >= stuckAfter.noProgress ? { kind: "no progress", minutes: idleMinutes } : null;
}
