import { chamberStyle } from "./chamber/index.ts";
import { sheetStyle } from "./sheet/index.ts";
import { historyStyle, ladderStyle, logStyle, narrowStyle, style, treeStyle } from "./styles.ts";

/** The rules of every kind of drawing, for a host that removes a drawing's own style element. */
export const allStyles =
  style + narrowStyle + logStyle + historyStyle + treeStyle + ladderStyle + sheetStyle + chamberStyle;
