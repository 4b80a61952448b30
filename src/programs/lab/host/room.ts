/** What the room of a workshop tells the pages of participants, the instructor and the projector. Types only. */
import type { EveningKind } from "../../../course/evening/index.ts";
import type { OwnQuestion, Place, ShownSolution } from "./room-requests.ts";

export type {
  Deed,
  JoinRequest,
  Move,
  OwnQuestion,
  Place,
  SentDeed,
  ShownSolution,
} from "./room-requests.ts";

/** Somebody has this name already: it may be the same person, with another browser. */
export interface NameTaken {
  readonly isTaken: true;
}

export interface Joined {
  /** Proves who sends something. It is in the participant's personal link. */
  readonly key: string;
  readonly name: string;
  /** Where the room is now. */
  readonly present: Place | null;
}

/** The key in the link that the instructor gives to somebody whose browser has lost its own. */
export interface NewKey {
  readonly key: string;
}

/** What everybody may know of the room who has its address. */
export interface RoomFront {
  readonly room: string;
  /** What may be opened already; null if everything may. */
  readonly released: Released | null;
  /** Nobody has joined: whoever opens the page tries whether it can be reached. */
  readonly isEmpty: boolean;
}

/** What a participant's page knows of the room. */
export interface RoomView extends Omit<RoomFront, "isEmpty"> {
  /** Grows with each change that concerns participants. */
  readonly version: number;
  readonly name: string;
  /** Names the participant in the room. It changes when the instructor joins two entries of one person. */
  readonly id: number;
  /** Milliseconds until the time is up; null without a timer. */
  readonly left: number | null;
  /** The question that everybody answers now, or that has just been closed. */
  readonly question: AskedQuestion | null;
  /** This participant's own answer to it. */
  readonly answer: string | null;
  /** How many chose what; null until the question is closed. Of free answers, those that the instructor shows. */
  readonly answers: readonly Omit<ChoiceCount, "isRight">[] | null;
  /** The instructor asks everybody to come here. Its number tells a second call from the first. */
  readonly call: { readonly number: number; readonly place: Place } | null;
  /** The place of the plan's present step; without a plan, where the instructor has called everybody last. */
  readonly present: Place | null;
  /** The title of the present step, if it has no place: a break, or a talk. */
  readonly pause: string | null;
  /** The present step, if the room is the cluster in it. */
  readonly clusterStep?: number;
  /** The instructor has ended the workshop. */
  readonly isOver: boolean;
  /** Exercises that are open to this participant alone, who is faster than the others. */
  readonly further: readonly string[];
  readonly hasHandUp: boolean;
}

export interface AskedQuestion {
  /** Empty for a question of the instructor's own. */
  readonly lesson: string;
  readonly question: string;
  readonly isOpen: boolean;
  /** Null for a question of the course. */
  readonly own: OwnQuestion | null;
  /** The projector marks the right answer. */
  readonly isRightShown?: boolean;
  /** The free answers that the room sees, in lower case; absent until the instructor has read them. */
  readonly shownAnswers?: readonly string[];
}

export interface Released {
  readonly exercises: readonly string[];
  readonly solutions: readonly string[];
}

/** Why somebody may need the instructor. */
export type Need =
  | { readonly kind: "hand"; readonly question: string; readonly minutes: number }
  | { readonly kind: "same check"; readonly check: string; readonly minutes: number }
  | { readonly kind: "no progress"; readonly minutes: number }
  | { readonly kind: "offline"; readonly minutes: number };

export interface ParticipantSummary {
  readonly id: number;
  readonly name: string;
  readonly place: string | null;
  readonly need: Need | null;
  /** In the exercise that the room is at; null if it is at none. */
  readonly progress: "solved" | "trying" | "not begun" | null;
  readonly joinedMinutesAgo: number;
  /** Has neither opened a page of the course, nor answered, nor checked anything. */
  readonly isIdle: boolean;
}

export interface ChoiceCount {
  readonly choice: string;
  readonly count: number;
  readonly isRight: boolean;
}

/** How people get into the room. */
export interface Entrance {
  readonly address: string;
  /** To type. While wrong codes shut out a network, it is the long one, which is never refused. */
  readonly code: string;
  /** To scan: the address with the long code. */
  readonly link: string;
}

/** What the pages of the instructor and of the projector both know. */
export interface OverallView extends Entrance {
  readonly version: number;
  readonly room: string;
  readonly left: number | null;
  readonly present: number;
  readonly question: QuestionSummary | null;
  readonly shown: ShownSolution | null;
  readonly isCodeShown: boolean;
  readonly isOver: boolean;
}

/** What the page for the projector shows. It says nothing that participants may not know. */
export interface ProjectorView extends OverallView {
  /** What the room is doing now. */
  readonly title: string | null;
  readonly place: Place | null;
  /** The present step, if the room is the cluster in it. */
  readonly clusterStep?: number;
  /** How many have solved the present exercise. */
  readonly solved: number;
}

export interface WrongIdea {
  readonly exercise: string;
  /** In the judge's words. */
  readonly idea: string;
  readonly count: number;
  /** The solution of one of them, without a name. */
  readonly example: string;
}

/** An evening on which the participants are the wards. */
export interface PlannedCluster {
  readonly evening: EveningKind;
  /** By default, as many as there are people. */
  readonly wards?: number | undefined;
}

/** What a page knows of such an evening. */
export interface EveningNews<View> {
  readonly kind: EveningKind;
  /** How often its step has begun. */
  readonly round: number;
  /** Null until it has. */
  readonly view: View | null;
  /** The page sends it back, to wait for something else. */
  readonly mark: string;
}

export interface PlannedStep {
  readonly cluster?: PlannedCluster;
  readonly title: string;
  readonly minutes: number;
  /** Null for a break, a talk, or anything else without a page. */
  readonly place: Place | null;
  /** The id of a question's cell. */
  readonly question: string | null;
  readonly own: OwnQuestion | null;
  readonly notes: string | null;
  /** A room that is late can leave it out. */
  readonly isOptional: boolean;
}

export interface InstructorView extends OverallView {
  /** Opens the page for the projector, and nothing else. */
  readonly projectorKey: string;
  readonly isDoorOpen: boolean;
  readonly participants: readonly ParticipantSummary[];
  /** How many are where, in the order of the course. */
  readonly places: readonly { readonly title: string; readonly names: readonly string[] }[];
  readonly ideas: readonly WrongIdea[];
  readonly plan: {
    readonly title: string;
    readonly steps: readonly PlannedStep[];
    readonly at: number;
    /** How many minutes behind the plan the room is; 0 also if nobody can tell. */
    readonly late: number;
  } | null;
  readonly released: Released | null;
}

export interface QuestionSummary extends AskedQuestion {
  readonly text: string;
  /** What people can choose from; empty if they answer in their own words. */
  readonly offered: readonly string[];
  readonly answered: number;
  /** Null while the question is open: nobody shall follow the others. Only the instructor reads free answers at once. */
  readonly choices: readonly ChoiceCount[] | null;
  /** The average on a scale, once the question is closed. */
  readonly average: number | null;
}
