/** The Paxos game that a class plays together: its moves, views and file format. */
export { Evening } from "./evening.ts";
export {
  eveningKinds,
  scripts,
  type EveningMove,
  type EveningSetup,
  type Press,
  type Reply,
  beliefs,
  beliefLabels,
  plans,
  presses,
  type EveningKind,
  type SavedEvening,
  eveningFormat,
  pressSchema,
  replySchema,
  wardCount,
} from "./moves.ts";
export { EveningError, openEvening, requireFormat } from "./saved.ts";
export { boardView, wardView, type BoardView, type WardView, type WardDot } from "./views.ts";
export { review } from "./review.ts";
