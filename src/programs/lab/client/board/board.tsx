import type { ComponentChildren } from "preact";
import { useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { firstTaps, layOutBoard, metersOf } from "../../../../course/board/index.ts";
import { Coloured } from "../player/panels.tsx";
import { nearestItem } from "../stage/focus.ts";
import { Stage } from "../stage/stage.tsx";
import { useWidth } from "../ui/use-width.ts";
import { History, Meters, OtherEvents } from "./panels.tsx";
import type { BoardProps } from "./props.ts";
import { useGame } from "./use-game.ts";

/** The stage for a run that the user extends tap by tap. They can reach states that no search has seen, so a step may throw. */
export function Board(props: BoardProps) {
  const { title, header, moves, onChange } = props;
  const [error, clearError] = useErrorBoundary() as [unknown, () => void];
  const keep = (taps: number): void => {
    if (moves.length > 0) onChange(firstTaps(moves, taps));
    clearError();
  };
  const isAtStart = moves.length === 0 && error === undefined;
  const rewind = (
    <>
      <button type="button" aria-disabled={isAtStart} onClick={() => keep(-1)}>
        Undo
      </button>
      <button type="button" aria-disabled={isAtStart} onClick={() => keep(0)}>
        Start again
      </button>
    </>
  );
  if (error === undefined) return <Game {...props} rewind={rewind} />;
  return (
    <section class="player board" aria-label={title}>
      <header>{header}</header>
      <p class="floor warning" role="alert" tabIndex={-1} ref={takeFocus}>
        The model throws in one of the steps that are possible next:{" "}
        {error instanceof Error ? error.message : JSON.stringify(error)}
      </p>
      <div class="bar">{rewind}</div>
    </section>
  );
}

const takeFocus = (element: HTMLElement | null): void => element?.focus({ preventScroll: true });

function Game(props: BoardProps & { readonly rewind: ComponentChildren }) {
  const { title, moves, header, briefing, offersAll, onViolation, replay, rewind, children } = props;
  const game = useGame(props);
  const { run, view, withReplies } = game;
  const [isHistory, setIsHistory] = useState(props.opensOnHistory ?? false);
  const [isBriefing, setIsBriefing] = useState(briefing !== undefined && moves.length === 0);
  const { ending } = view.playback.situations.at(-1)!;
  const isOver = ending !== undefined || replay !== undefined;
  const advice = game.isProbe ? undefined : props.advice;
  const classes = [
    "player board",
    briefing && "briefed",
    isBriefing && "reading-rules",
    isOver && "over",
    replay && "replay",
  ];
  return (
    <section
      class={classes.filter(Boolean).join(" ")}
      aria-label={title}
      ref={useFocusKeeper()}
      tabIndex={-1}
    >
      <header>
        <div>{header}</div>
        {briefing && (
          <button
            type="button"
            class="on-phone"
            aria-expanded={isBriefing}
            onClick={() => setIsBriefing(!isBriefing)}
          >
            Rules
          </button>
        )}
      </header>
      {briefing && (
        <div class="briefing">
          {briefing}
          <button type="button" class="on-phone primary" onClick={() => setIsBriefing(false)}>
            Play
          </button>
        </div>
      )}
      <Meters meters={useMemo(() => metersOf(run), [run])} legend={view} />
      <Floor {...game} columns={props.columns} isHistory={isHistory} isOver={isOver} />
      <p class={(advice ? advice.isWarning : game.isRefusal) ? "caption warning" : "caption"} role="status">
        <Coloured text={advice?.text ?? (game.caption || opening)} values={view.values} />
      </p>
      <div class="outcome" role="status">
        {isOver && (onViolation ?? <p class="warning">{ending?.text}</p>)}
      </div>
      {offersAll && <OtherEvents {...game} values={view.values} />}
      <div class="bar" onClick={() => setIsBriefing(false)}>
        {rewind}
        {children}
        <button type="button" onClick={() => setIsHistory(!isHistory)}>
          {isHistory ? "Stage" : "History"}
        </button>
        {!isOver && (
          <label title="Deliver the reply to a message as soon as it is sent">
            <input type="checkbox" checked={withReplies} onChange={() => game.setWithReplies(!withReplies)} />
            Deliver replies
          </label>
        )}
      </div>
    </section>
  );
}

const opening =
  "You are the network: tap anything that waits at a node to let it in. Copies of a message, tapped in a row, are one move.";

const maxStageHeight = 580;
/** A stage that has more room than this is magnified. */
const naturalSize = { width: 830, height: 400, rowHeight: 94 };

/** The room that the screen leaves for the stage. The style sheet knows what else has to be in view. */
function roomIn(floor: HTMLElement, width: number, rows: number) {
  const style = getComputedStyle(floor);
  const reserved =
    Number(style.getPropertyValue("--reserved-height")) + Number(style.getPropertyValue("--toolbar-height"));
  const height = Math.min(maxStageHeight, innerHeight - reserved);
  const zoom = Math.max(
    1,
    Math.min(width / naturalSize.width, height / Math.max(naturalSize.height, rows * naturalSize.rowHeight)),
  );
  return { width: width / zoom, height: height / zoom, zoom };
}

type FloorProps = ReturnType<typeof useGame> &
  Pick<BoardProps, "columns"> & { readonly isHistory: boolean; readonly isOver: boolean };

/** The stage, or the history in the same space. */
function Floor({ columns, view, step, onTap, isHistory, isOver }: FloorProps) {
  const host = useRef<HTMLDivElement>(null);
  const width = useWidth(host);
  // A phone's height changes as its browser's bars come and go, which must not move the targets.
  const room = useMemo(() => (width === 0 ? null : roomIn(host.current!, width, view.rows.length)), [width]);
  const layout = useMemo(() => room && layOutBoard(view, { ...room, columns }, isOver), [view, room]);
  const zoom = room?.zoom ?? 1;
  return (
    <div class="floor" ref={host} style={{ minHeight: `${zoom * (layout?.height ?? 0)}px` }}>
      {isHistory ? (
        <History {...view} />
      ) : (
        layout && <Stage frame={view} layout={layout} step={step} zoom={zoom} onTap={onTap} />
      )}
    </div>
  );
}

/** A tap usually removes the button that made it. The focus then passes to the nearest item, or to what follows a win. */
function useFocusKeeper() {
  const board = useRef<HTMLElement>(null);
  const focused = () => (board.current?.getRootNode() as ShadowRoot | undefined)?.activeElement;
  const before = focused()?.getBoundingClientRect();
  useLayoutEffect(() => {
    if (before === undefined || focused()?.checkVisibility()) return;
    const next =
      board.current!.querySelector<HTMLElement>(".outcome :is(button, a)") ??
      nearestItem(board.current!, before);
    (next ?? board.current!).focus({ preventScroll: true });
  });
  return board;
}
