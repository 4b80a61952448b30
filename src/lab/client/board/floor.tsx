import type { RefObject } from "preact";
import { useMemo, useRef } from "preact/hooks";
import { boardSheet, disksIn, layOutBoard, type SheetSetting } from "../../../tools/board/index.ts";
import { describeItem } from "../../../figures/stage/index.ts";
import { Stage } from "../stage/stage.tsx";
import { useWidth } from "../ui/use-width.ts";
import { History } from "./panels.tsx";
import type { BoardProps } from "./props.ts";
import { SheetView } from "./sheet-view.tsx";
import type { useGame } from "./use-game.ts";

const maxStageHeight = 580;
const disksWidth = 340;
/** A stage that has more room than this is magnified. */
const naturalSize = { width: 830, height: 400, rowHeight: 94 };

/** The room that the screen leaves for a picture. The style sheet knows what else has to be in view. */
function roomIn(floor: HTMLElement, width: number): Room {
  const style = getComputedStyle(floor);
  const reserved =
    Number(style.getPropertyValue("--reserved-height")) + Number(style.getPropertyValue("--toolbar-height"));
  return { width, height: Math.min(maxStageHeight, innerHeight - reserved) };
}

interface Room {
  readonly width: number;
  readonly height: number;
}

export type Picture = "sheet" | "stage" | "history";

interface FloorProps extends ReturnType<typeof useGame>, Pick<BoardProps, "columns" | "historyOf"> {
  readonly picture: Picture;
  readonly sheet?: SheetSetting;
  readonly isOver: boolean;
}

/** Null until the floor has been measured. */
export function useRoom(floor: RefObject<HTMLElement | null>): Room | null {
  const width = useWidth(floor);
  // A phone's height changes as its browser's bars come and go, which must not move the targets.
  return useMemo(() => (width === 0 ? null : roomIn(floor.current!, width)), [width]);
}

/** The vote sheet, the stage or the history, in the same space. */
export function Floor(props: FloorProps) {
  const host = useRef<HTMLDivElement>(null);
  const room = useRoom(host);
  return (
    <div class="floor" ref={host}>
      {room &&
        (props.picture === "sheet" ? <OnSheet {...props} room={room} /> : <OnStage {...props} room={room} />)}
    </div>
  );
}

type PictureProps = FloorProps & { readonly room: Room };

function OnStage({ columns, historyOf, run, view, step, onTap, picture, isOver, room }: PictureProps) {
  const height = Math.max(naturalSize.height, view.rows.length * naturalSize.rowHeight);
  const zoom = useMemo(
    () => Math.max(1, Math.min(room.width / naturalSize.width, room.height / height)),
    [room],
  );
  const layout = useMemo(
    () => layOutBoard(view, { width: room.width / zoom, height: room.height / zoom, columns }, isOver),
    [view, room],
  );
  const history = useMemo(() => (picture === "history" ? (historyOf?.(run) ?? view) : null), [picture, view]);
  return (
    <div class="boards" style={{ minHeight: `${zoom * layout.height}px` }}>
      {history ? (
        <History {...history} />
      ) : (
        <Stage frame={view} layout={layout} step={step} zoom={zoom} onTap={onTap} />
      )}
    </div>
  );
}

/** The sheet has no disks, so where nodes can reboot, their cards stand beside it, or below it if the room is narrow. */
function OnSheet({ run, view, tapLength, sheet, step, onTap, isOver, room }: PictureProps) {
  const { ballots, hasVerdicts } = sheet ?? {};
  const drawn = useMemo(() => boardSheet(run, view.items, tapLength, sheet), [view, ballots, hasVerdicts]);
  const isNarrow = room.width < disksWidth + 400;
  // On a phone, the cards of a finished game make way for its outcome.
  const disks = useMemo(() => (isOver && isNarrow ? null : disksIn(run, view)), [view, room]);
  const width = Math.min(room.width, disksWidth);
  const layout = useMemo(() => disks && layOutBoard(disks, { width, height: 0, columns: 1 }), [disks]);
  const sheetRoom = useMemo(
    () =>
      disks === null ? room : isNarrow ? { ...room, height: 0 } : { ...room, width: room.width - width - 20 },
    [room, disks === null],
  );
  const targets = drawn.targets.flatMap(({ item, ...place }) =>
    item.isOffered ? { ...place, key: item.key, label: describeItem(item), onTap: () => onTap(item) } : [],
  );
  return (
    <div class="side-by-side">
      <SheetView sheet={drawn.sheet} targets={targets} values={view.values} room={sheetRoom} />
      {disks && <Stage frame={disks} layout={layout!} step={step} onTap={onTap} />}
    </div>
  );
}
