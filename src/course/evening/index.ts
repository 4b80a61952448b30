/** The Paxos game that a class plays together: its moves, views and file format. */
export { Game } from "./evening.ts";
export {
  gameKinds,
  type GameMove,
  type GameSetup,
  type Press,
  type Reply,
  beliefs,
  beliefLabels,
  plans,
  presses,
  type GameKind,
  type SavedGame,
  gameFormat,
  pressSchema,
  replySchema,
  wardCount,
} from "./moves.ts";
export { GameError, openGame, requireFormat } from "./saved.ts";
export { boardView, nodeView, type BoardView, type NodeView } from "./views.ts";
export { introduction, scripts } from "./scripts.ts";
export type { Scene } from "./scenes.ts";
export { review } from "./review.ts";
