import type { ComponentChildren } from "preact";
import type { BoardRun, BoardView, Pointer, Replay, SheetBallots } from "../../../tools/board/index.ts";
import type { Dare } from "../../../course/repair/play/index.ts";
import type { Model, ProtocolTypes, Script } from "../../../protocols/core/index.ts";

export type Moves = readonly Script<ProtocolTypes>[];

/** A hint or a warning, which takes the place of the caption. */
export interface BoardAdvice {
  readonly text: string;
  readonly isWarning?: boolean;
  readonly pointer?: Pointer<ProtocolTypes>;
}

export interface ShownHistory extends Pick<BoardView<ProtocolTypes>, "playback" | "moves"> {
  /** Whether to list each step's changes under it. */
  readonly hasChanges?: boolean;
}

export interface BoardProps {
  readonly title: string;
  readonly model: Model<ProtocolTypes>;
  readonly moves: Moves;
  readonly onChange: (moves: Moves) => void;
  readonly header: ComponentChildren;
  /** The rules of the game. On a phone they cover the stage until they are dismissed. */
  readonly briefing?: ComponentChildren;
  /** Whether to offer every step of the model, and not only deliveries, requests, timeouts and reboots. */
  readonly offersAll?: boolean;
  /** How many items fit beside a node before they take a second line. */
  readonly columns?: number | undefined;
  /** The ballots of a game that is played on the vote sheet, or else whether the sheet shows its end. */
  readonly sheet?: SheetBallots | boolean;
  readonly opensOnHistory?: boolean;
  /** Narrates the run for the history, which otherwise has one step for each action. */
  readonly historyOf?: ((run: BoardRun<ProtocolTypes>) => ShownHistory) | undefined;
  readonly advice?: BoardAdvice | undefined;
  /** Shown after a violation, in place of its description. */
  readonly onViolation?: ComponentChildren;
  /** A run to show instead of the game. */
  readonly replay?: Replay<ProtocolTypes> | undefined;
  /** Further buttons for the bottom bar. */
  readonly children?: ComponentChildren;
}

export interface LevelProps {
  /** Called on the winning move, but not when a game that was won earlier is restored. */
  readonly onWin?: (() => void) | undefined;
  /** The address to be offered after a win. */
  readonly next?: string | undefined;
  /** The address of the start page, to which the link of a challenge leads. */
  readonly home?: string;
  /** The challenge with which the opening game begins, if a link has named one. */
  readonly dare?: Dare | undefined;
}
