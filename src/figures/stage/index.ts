export { describeCard } from "./card.ts";
export { drawFrame, type Drawing, type DrawnItem, type DrawnRow } from "./draw.ts";
export {
  cardAt,
  rowsAt,
  type Frame,
  type Item,
  type Legend,
  type NodeRow,
  faceOnMessage,
  fateIn,
  isBlank,
} from "./frame.ts";
export { describeGlyph, drawGlyph } from "./glyphs.ts";
export {
  layOutCards,
  layOutStage,
  planRows,
  type StageLayout,
  hasFewColumns,
  isNarrowRoom,
  minTarget,
  type Room,
} from "./layout.ts";
export { layOutSlide } from "./slide-layout.ts";
export { placeItems, type Places } from "./places.ts";
export { maxRows, opensOnDiagram } from "./preference.ts";
export type { Rect } from "./shapes.ts";
export { stageStyle } from "./style.ts";
export { itemsAt } from "./traffic.ts";
export { describeItem } from "./item.ts";
