import { useMemo, useRef } from "preact/hooks";
import {
  describeSheet,
  drawTable,
  heightOf,
  layOutSheet,
  legendOf,
  type Sheet,
} from "../../../figures/sheet/index.ts";
import { useWidth } from "../ui/use-width.ts";
import { Marks, SheetSvg } from "./sheet-svg.tsx";

interface Props {
  readonly sheet: Sheet;
  /** The sheet at the end of the run. It has every mark, so its legend serves for all steps. */
  readonly last: Sheet;
  readonly values: readonly string[];
  readonly boxHeight?: number | undefined;
}

/** A vote sheet with its legend, as wide as its place allows. */
export function FittedSheet({ sheet, last, values, boxHeight }: Props) {
  const host = useRef<HTMLDivElement>(null);
  const width = useWidth(host);
  const sceneOf = (shown: Sheet) => ({ ...layOutSheet(shown, width, true, boxHeight), sheet: shown, values });
  const scene = sceneOf(sheet);
  const legend = useMemo(() => legendOf(sceneOf(last), true), [last, width]);
  return (
    <div class="run-sheet" ref={host}>
      <div role="img" aria-label={`A vote sheet. ${describeSheet(sheet).join(" ")}`}>
        {width > 0 && <SheetSvg width={scene.width} height={heightOf(scene)} svg={drawTable(scene)} />}
      </div>
      <Marks legend={legend} />
    </div>
  );
}
