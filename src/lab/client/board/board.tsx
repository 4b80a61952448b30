import type { ComponentChildren } from "preact";
import { useErrorBoundary, useState } from "preact/hooks";
import { firstTaps } from "../../../tools/board/index.ts";
import { Coloured } from "../player/panels.tsx";
import { Floor } from "./floor.tsx";
import { Meters, OtherEvents } from "./panels.tsx";
import type { BoardProps } from "./props.ts";
import { useFocusKeeper } from "./use-focus-keeper.ts";
import { useGame } from "./use-game.ts";
import { usePicture } from "./use-picture.ts";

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
  const { columns, historyOf } = props;
  const game = useGame(props);
  const { run, view } = game;
  const [isBriefing, setIsBriefing] = useState(briefing !== undefined && moves.length === 0);
  const board = useFocusKeeper();
  const begin = (): void => {
    setIsBriefing(false);
    scrollToControls(board.current!);
  };
  // The rules, or the reason for an ignored message, would hide what a button has to say.
  const uncover = (): void => {
    setIsBriefing(false);
    game.endProbe();
  };
  const { ending } = view.playback.situations.at(-1)!;
  const isOver = ending !== undefined || replay !== undefined;
  const { ballots, picture, next, showNext } = usePicture(props, isOver, game.setWithReplies);
  const advice = game.isProbe ? undefined : props.advice;
  const classes = [
    "player board",
    briefing && "briefed",
    isBriefing && "reading-rules",
    isOver && "over",
    replay && "replay",
  ];
  return (
    <section class={classes.filter(Boolean).join(" ")} aria-label={title} ref={board} tabIndex={-1}>
      <Rules
        {...{ header, briefing, isBriefing }}
        onToggle={() => setIsBriefing(!isBriefing)}
        onPlay={begin}
      />
      {ballots === undefined && <Meters run={run} legend={view} />}
      <Floor
        {...game}
        {...{ columns, historyOf, picture, isOver }}
        sheet={{ ballots, hasVerdicts: isOver }}
      />
      <p class={(advice ? advice.isWarning : game.isRefusal) ? "caption warning" : "caption"} role="status">
        <Coloured
          text={advice?.text ?? (game.caption || openings[picture === "sheet" ? "sheet" : "stage"])}
          values={view.values}
        />
      </p>
      <div class="outcome" role="status">
        {isOver && (onViolation ?? <p class="warning">{ending?.text}</p>)}
      </div>
      {offersAll && <OtherEvents {...game} values={view.values} />}
      <div class="bar" onClick={uncover}>
        {rewind}
        {children}
        <button type="button" onClick={showNext}>
          {pictureNames[next]}
        </button>
        {!isOver && picture !== "sheet" && <ReplySwitch {...game} />}
      </div>
    </section>
  );
}

interface RulesProps extends Pick<BoardProps, "header" | "briefing"> {
  readonly isBriefing: boolean;
  readonly onToggle: () => void;
  readonly onPlay: () => void;
}

export const Rules = ({ header, briefing, isBriefing, onToggle, onPlay }: RulesProps) => (
  <>
    <header>
      <div>{header}</div>
      {briefing && (
        <button type="button" class="on-phone" aria-expanded={isBriefing} onClick={onToggle}>
          Rules
        </button>
      )}
    </header>
    {briefing && (
      <div class="briefing">
        {briefing}
        <button type="button" class="on-phone primary" onClick={onPlay}>
          Play
        </button>
      </div>
    )}
  </>
);

const ReplySwitch = ({ withReplies, setWithReplies }: ReturnType<typeof useGame>) => (
  <label title="Deliver the reply to a message as soon as it is sent">
    <input type="checkbox" checked={withReplies} onChange={() => setWithReplies(!withReplies)} />
    Deliver replies
  </label>
);

/** Scrolls down just far enough for the whole game to be in view. */
export const scrollToControls = (board: HTMLElement): void =>
  scrollBy(
    0,
    Math.max(0, Math.ceil(board.querySelector(".bar button")!.getBoundingClientRect().bottom) - innerHeight),
  );

const pictureNames = { sheet: "Sheet", stage: "Stage", history: "History" };

const openings = {
  sheet:
    "You are the network: start a ballot, or tap a box to deliver its message. Copies of a message, tapped in a row, are one move.",
  stage:
    "You are the network: tap anything that waits at a node to let it in. Copies of a message, tapped in a row, are one move.",
};
