import type {
  AskedQuestion,
  InstructorCommand,
  CourseLocation,
  Released,
  SequencedAction,
  ShownSolution,
} from "../../lab/host/room.ts";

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
  | { readonly kind: "moved"; readonly at: number; readonly move: Move };

/** The instructor's command, with its id if the page gave one, or the migration of a room of release 0.6 or earlier. */
export type Move = (InstructorCommand | { readonly kind: "count answers as votes" }) & {
  readonly id?: string;
};

export interface Vote {
  readonly choice: string;
  /** Unknown for a vote of release 0.6 or earlier. */
  readonly hadSeenAnswer?: boolean;
}

export interface Poll extends AskedQuestion {
  /** The highest id among those who had joined when its answer was revealed, or 0. */
  readonly revealedTo: number;
  /** By participant. */
  readonly votes: ReadonlyMap<number, Vote>;
}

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
  /** When they last made progress by navigating, answering a question, reaching a round or improving their score. */
  readonly progressAt: number;
  /** The round of the opening game that they have reached. */
  readonly round?: number | undefined;
  readonly hand: { readonly question: string; readonly since: number } | null;
  /** The highest sequence number received from each of their pages, used to deduplicate reports. */
  readonly seen: ReadonlyMap<string, number>;
  /** Whether they have reported anything but anonymous votes. */
  readonly isActive: boolean;
  /** Their answers in the lessons, by {@link questionKey}. Their votes are in the polls. */
  readonly answers: ReadonlyMap<string, string>;
  readonly skipped: ReadonlySet<string>;
  readonly checks: ReadonlyMap<string, LastCheck>;
}

/** The state of a room. Invariant: it is a pure function of the event log. */
export interface RoomState {
  readonly participants: ReadonlyMap<number, Participant>;
  /** The number of participants who have ever joined. Ids are never reused. */
  readonly joined: number;
  readonly polls: readonly Poll[];
  /** False while the events of release 0.6 or earlier are replayed. */
  readonly recordsVotes: boolean;
  /** Whether the last poll is still before the room. */
  readonly isPollShown: boolean;
  /** How many polls there had been when the plan was last started over, as after a rehearsal. */
  readonly rehearsedPolls: number;
  /** The ids of the latest moves. */
  readonly moveIds: readonly string[];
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
}

export const emptyRoom: RoomState = {
  participants: new Map(),
  joined: 0,
  polls: [],
  recordsVotes: false,
  isPollShown: false,
  rehearsedPolls: 0,
  moveIds: [],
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
