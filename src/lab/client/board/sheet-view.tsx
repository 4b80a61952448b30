import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import {
  boxHeights,
  describeApplied,
  describeBox,
  describeFoot,
  describeHead,
  drawTable,
  heightOf,
  layOutSheet,
  legendOf,
  type Sheet,
} from "../../../figures/sheet/index.ts";
import { minTarget } from "../../../figures/stage/index.ts";
import { Marks, SheetSvg } from "../player/sheet-svg.tsx";
import { moveFocus } from "../stage/focus.ts";
import { boxOf } from "../stage/stage.tsx";

/** A button on a box, or on the head of a column if its row is null. */
export interface Target {
  readonly key: string;
  readonly label: string;
  readonly row: number | null;
  readonly column: number;
  /** It lies beside the box, where a log shows what has been applied. */
  readonly isBeside?: true;
  /** It reaches down to the last box of its column. */
  readonly isTall?: boolean;
  readonly onTap: () => void;
}

interface SheetViewProps {
  readonly sheet: Sheet;
  readonly targets: readonly Target[];
  readonly values: readonly string[];
  readonly room: { readonly width: number; readonly height: number };
}

/** The sheet is magnified as far as each column still has room for its words. */
const [minColumnWidth, namesWidth, maxZoom, legendHeight] = [135, 75, 1.5, 30];

/** The vote sheet of a game. A screen reader gets a table, whose cells hold the buttons that lie over the drawing. */
export function SheetView({ sheet, targets, values, room }: SheetViewProps) {
  const { scene, zoom, svg } = useMemo(() => {
    const sceneIn = (width: number) => ({
      ...layOutSheet(sheet, width, true, boxHeights.tapped),
      sheet,
      values,
    });
    // A pile takes the room of one column, however much it grows.
    const columns = sheet.columns.length - (sheet.pile ? sheet.pile.size - 1 : 0);
    const byWidth = room.width / (namesWidth + minColumnWidth * columns);
    const scale = Math.max(
      1,
      Math.min(maxZoom, byWidth, (room.height - legendHeight) / heightOf(sceneIn(room.width))),
    );
    const scaled = sceneIn(room.width / scale);
    return { scene: scaled, zoom: scale, svg: drawTable(scaled) };
  }, [sheet, room]);
  const [width, height] = [scene.width, heightOf(scene)];
  const cell: TableProps["cell"] = (words, row, column, isBeside) => {
    const target = targets.find(
      (one) => one.row === row && one.column === column && one.isBeside === isBeside,
    );
    const box = scene.frameOf(row, column);
    const frame = isBeside
      ? { ...box, x: box.x + box.width, width: minTarget }
      : { ...box, height: target?.isTall ? scene.y(sheet.rows.length) - box.y : box.height };
    return (
      <>
        <span class="spoken">{words}</span>
        {target && (
          <button
            key={target.key}
            type="button"
            class="item"
            style={boxOf(frame)}
            title={target.label}
            onClick={target.onTap}
          >
            <span class="spoken">{target.label}</span>
          </button>
        )}
      </>
    );
  };
  return (
    <div class="votes">
      <div style={{ width: `${zoom * width}px`, height: `${zoom * height}px` }}>
        <div
          class="stage"
          style={{ "--width": `${width}`, "--zoom": `${zoom}`, "--height": `${height}px` }}
          onKeyDown={moveFocus}
        >
          <SheetSvg {...{ width, height, svg }} />
          <Table sheet={sheet} cell={cell} />
        </div>
      </div>
      <Marks legend={legendOf(scene, true)} />
    </div>
  );
}

interface TableProps extends Pick<SheetViewProps, "sheet"> {
  readonly cell: (words: string, row: number | null, column: number, isBeside?: true) => ComponentChildren;
}

function Table({ sheet, cell }: TableProps) {
  // The last column of a slot is followed by one for what the nodes have applied.
  const columns = sheet.columns.flatMap((column, index) => {
    const ended = sheet.slots?.find(
      ({ number }) => number === column.slot && number !== sheet.columns[index + 1]?.slot,
    );
    return [{ column, index, slot: undefined }, ...(ended ? [{ column, index, slot: ended }] : [])];
  });
  return (
    <table aria-label="The vote sheet">
      <thead>
        <tr>
          <th scope="col">
            <span class="spoken">Voter</span>
          </th>
          {columns.map(({ column, index, slot }, nth) => (
            <th key={nth} scope="col">
              {slot ? <span class="spoken">Applied</span> : cell(describeHead(column, sheet), null, index)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {sheet.rows.map(({ name, status }, row) => (
          <tr key={row}>
            <th scope="row">
              <span class="spoken">{status ? `${name} (${status})` : name}</span>
            </th>
            {columns.map(({ column, index, slot }, nth) => (
              <td key={nth}>
                {slot
                  ? cell(describeApplied(slot, row), row, index, true)
                  : cell(describeBox(column.boxes[row]!, sheet), row, index)}
              </td>
            ))}
          </tr>
        ))}
        <tr>
          <th scope="row">
            <span class="spoken">Result</span>
          </th>
          {columns.map(({ column, slot }, nth) => (
            <td key={nth}>{!slot && <span class="spoken">{describeFoot(column, sheet)}</span>}</td>
          ))}
        </tr>
      </tbody>
    </table>
  );
}
