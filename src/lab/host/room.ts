/** The types of what a workshop server sends to the participants, the instructor and the projector. */
import type { GameKind } from "../../course/evening/index.ts";
import type { CustomQuestion, CourseLocation, ShownSolution } from "./room-requests.ts";

export type {
  ParticipantAction,
  JoinRequest,
  InstructorCommand,
  CustomQuestion,
  CourseLocation,
  SequencedAction,
  ShownSolution,
} from "./room-requests.ts";

/** The header that marks every response of the room, which distinguishes it from that of a proxy or a sign-in page. */
export const roomHeader = "x-paxoslab-room";

/** The name is already in use, possibly by the same person in another browser. */
export interface NameTaken {
  readonly isTaken: true;
}

export interface Joined {
  /** The participant's bearer token, which is also part of their personal link. */
  readonly key: string;
  readonly name: string;
  /** The location that the class is currently working on. */
  readonly present: CourseLocation | null;
}

/** A replacement key, which the instructor sends as a link to a participant who has lost theirs. */
export interface NewKey {
  readonly key: string;
}

/** The public information about a room, available without joining. */
export interface PublicRoomInfo {
  readonly room: string;
  /** The exercises and solutions released so far, or null if everything is available. */
  readonly released: Released | null;
  /** The questions whose answers the lessons keep back: that of an unrevealed poll, and those that the plan is still to ask. */
  readonly held: readonly Pick<AskedQuestion, "lesson" | "question">[];
  /** Nobody has joined yet, so a visitor is probably just testing that the room is reachable. */
  readonly isEmpty: boolean;
}

/** The state of the room as one participant sees it. */
export interface RoomView extends Omit<PublicRoomInfo, "isEmpty"> {
  /** Increases with every change that is visible to participants. */
  readonly version: number;
  readonly name: string;
  /** The participant's id. It can change when the instructor merges two entries for the same person. */
  readonly id: number;
  /** The milliseconds left on the timer, or null if no timer is running. */
  readonly left: number | null;
  /** The poll that is open or has just been closed. */
  readonly question: AskedQuestion | null;
  /** The poll's question, if it is in a lesson. */
  readonly inLesson?: OfferedQuestion;
  /** The poll's question, if it has left the lessons. */
  readonly retired?: OfferedQuestion;
  /** This participant's own answer to the poll. */
  readonly answer: string | null;
  /**
   * The number of votes for each choice, or null while the poll is open. Free-text answers are included only if the
   * instructor has revealed them.
   */
  readonly answers: readonly Omit<ChoiceCount, "isRight">[] | null;
  /** The instructor's request that everybody go to a location. `number` distinguishes repeated requests. */
  readonly call: { readonly number: number; readonly place: CourseLocation } | null;
  /** The location of the plan's current step or, without a plan, of the instructor's latest request. */
  readonly present: CourseLocation | null;
  /** The title of the current step if it has no location, such as a break or a talk. */
  readonly pause: string | null;
  /** The index of the current step, if it is a game in which the participants play the nodes. */
  readonly clusterStep?: number;
  /** Whether participants are waiting for a game, and should see its introduction in place of the course. */
  readonly isInLobby?: true;
  /** The instructor has ended the workshop. */
  readonly isOver: boolean;
  /** Extra exercises released only to this participant, who is ahead of the class. */
  readonly further: readonly string[];
  readonly hasHandUp: boolean;
}

interface OfferedQuestion {
  readonly text: string;
  readonly choices: readonly string[];
  /** The correct choice, once that has been revealed. */
  readonly right?: string;
}

/** A poll. Asking a question again makes another. */
export interface AskedQuestion {
  /** Its position among the room's polls, counted from 1. */
  readonly number: number;
  /** Empty for a custom question. */
  readonly lesson: string;
  readonly question: string;
  readonly isOpen: boolean;
  /** The custom question, or null for a question from a lesson. */
  readonly own: CustomQuestion | null;
  /** Whether the instructor has revealed the correct answer. */
  readonly isRightShown?: boolean;
  /** The revealed free-text answers, in lower case. Absent until the instructor has reviewed them. */
  readonly shownAnswers?: readonly string[];
}

export interface Released {
  readonly exercises: readonly string[];
  readonly solutions: readonly string[];
}

/** Why a participant may need the instructor's help. */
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
  /** Progress in the class's current exercise, or null if there is none. */
  readonly progress: "solved" | "trying" | "not begun" | null;
  /** The round of the opening game that they have reached, once they have made a move in it. */
  readonly round?: number;
  readonly joinedMinutesAgo: number;
  /** Whether the participant has yet to open a page, answer a question or check a solution. */
  readonly isIdle: boolean;
}

export interface ChoiceCount {
  readonly choice: string;
  readonly count: number;
  /** Its count when the question was last asked. */
  readonly before?: number | undefined;
  readonly isRight: boolean;
}

/** How participants join the room. */
export interface JoinInfo {
  readonly address: string;
  /**
   * The room code that participants type. While a network is locked out after too many wrong guesses, this is the long
   * code instead, which is always accepted.
   */
  readonly code: string;
  /** The URL with the long code, for the QR code. */
  readonly link: string;
}

/** The state that the instructor's page and the projector share. */
export interface OverallView extends JoinInfo {
  readonly version: number;
  readonly room: string;
  readonly left: number | null;
  readonly present: number;
  readonly question: QuestionSummary | null;
  readonly shown: ShownSolution | null;
  readonly isCodeShown: boolean;
  readonly isOver: boolean;
}

/** The state shown on the projector. It must contain nothing that is secret from participants. */
export interface ProjectorView extends OverallView {
  /** The title of the current activity. */
  readonly title: string | null;
  readonly place: CourseLocation | null;
  /** The index of the current step, if it is a game in which the participants play the nodes. */
  readonly clusterStep?: number;
  /** Whether the workshop is in its first step and that step has no page, so that people are still joining. */
  readonly isOpening?: true;
  /** How many participants have solved the current exercise. */
  readonly solved: number;
}

export interface CommonMistake {
  readonly exercise: string;
  /** The bug that these solutions share, in the judge's words. */
  readonly idea: string;
  readonly count: number;
  /** One such solution, without its author's name. */
  readonly example: string;
}

/** A game in which each participant plays a node of the cluster. */
export interface PlannedCluster {
  readonly evening: GameKind;
  /** The number of nodes. Defaults to the number of participants. */
  readonly wards?: number | undefined;
}

/** The response to a long poll for a game's state. */
export interface GameUpdate<View> {
  readonly kind: GameKind;
  /** How many times the game has been started. */
  readonly round: number;
  /** Null until the game has been started. */
  readonly view: View | null;
  /** An opaque version of this state. The client sends it back to wait for the next change. */
  readonly mark: string;
}

export interface PlannedStep {
  readonly cluster?: PlannedCluster;
  readonly title: string;
  readonly minutes: number;
  /** Null for a step without a page, such as a break or a talk. */
  readonly place: CourseLocation | null;
  /** The id of a question's cell. */
  readonly question: string | null;
  readonly own: CustomQuestion | null;
  readonly notes: string | null;
  /** Whether the step can be skipped when the workshop is running late. */
  readonly isOptional: boolean;
}

export interface InstructorView extends OverallView {
  /** A key that opens only the projector page. */
  readonly projectorKey: string;
  readonly isDoorOpen: boolean;
  /** How many invitations the room has sent. */
  readonly calls: number;
  readonly participants: readonly ParticipantSummary[];
  /** The participants at each location, in course order. */
  readonly places: readonly { readonly title: string; readonly names: readonly string[] }[];
  readonly ideas: readonly CommonMistake[];
  /** The polls that the room has had, which the clicker does not ask again. */
  readonly asked: readonly Pick<AskedQuestion, "lesson" | "question" | "own">[];
  readonly plan: {
    readonly title: string;
    readonly steps: readonly PlannedStep[];
    readonly at: number;
    /** How many minutes the workshop is behind schedule, or 0 if unknown. */
    readonly late: number;
  } | null;
  readonly released: Released | null;
}

export interface QuestionSummary extends AskedQuestion {
  readonly text: string;
  /** The choices, or none for a free-text question. */
  readonly offered: readonly string[];
  readonly answered: number;
  /** How many of those who have voted had seen the answer. */
  readonly hadSeenAnswer: number;
  /**
   * Null while the poll is open, so that nobody is swayed by others. Only the instructor sees free-text answers right
   * away.
   */
  readonly choices: readonly ChoiceCount[] | null;
  /** The average on a scale, once the question is closed. */
  readonly average: number | null;
}
