/** The frame that all screens of a repair share: the board's layout, with a panel for words and cards. */
import { createContext, type ComponentChildren } from "preact";
import { useContext, useLayoutEffect, useMemo } from "preact/hooks";
import { captionOf, itemOf, lensOf, runOf, type SheetSetting } from "../../../tools/board/index.ts";
import type { Model, NodeId, ProtocolTypes } from "../../../protocols/core/index.ts";
import { Floor } from "../board/floor.tsx";
import { Meters } from "../board/panels.tsx";
import type { Moves } from "../board/props.ts";
import { useFocusKeeper } from "../board/use-focus-keeper.ts";
import { useGame } from "../board/use-game.ts";
import { Coloured } from "../player/panels.tsx";

export interface Surroundings {
  readonly title: string;
  /** Where the learner is in the game. */
  readonly progress: ComponentChildren;
  /** Shown beside or below the run. */
  readonly aside: (trial: Trial) => ComponentChildren;
  /** Whether a screen is replacing another, and so takes over the focus. The first screen of a page must not. */
  readonly isContinued: { current: boolean };
}

/** The rule that a run is about. */
export interface Trial {
  /** The learner's line, if the run tries one. */
  readonly line?: string | undefined;
  /** Whether the run has shown the rule to be wrong. */
  readonly isGuilty?: boolean | undefined;
}

export const Around = createContext<Surroundings>(undefined as never);

interface ScreenProps {
  readonly stake: ComponentChildren;
  readonly class?: string;
  /** Whether the learner has just completed the screen, so that the way on has to be in view. */
  readonly isDone?: boolean;
  readonly onKeyDown?: (event: KeyboardEvent) => void;
  readonly children: ComponentChildren;
}

export function Screen({ stake, class: kind = "", isDone, onKeyDown, children }: ScreenProps) {
  const { title, progress, isContinued } = useContext(Around);
  const section = useFocusKeeper();
  useLayoutEffect(() => {
    if (isContinued.current) bringIntoView(section.current!);
    isContinued.current = true;
  }, [isDone]);
  const classes = `player board briefed repair ${kind}`;
  return (
    <section class={classes} aria-label={title} ref={section} tabIndex={-1} onKeyDown={onKeyDown}>
      <header>
        <div>
          <p class="heading soft">
            <span>{title}</span>
            <span>{progress}</span>
          </p>
          <p class="stake" role="status">
            {stake}
          </p>
        </div>
      </header>
      {children}
    </section>
  );
}

function bringIntoView(section: HTMLElement): void {
  (section.querySelector<HTMLElement>(".onward.primary") ?? section).focus({ preventScroll: true });
  // The picture gets its height once its width has been measured.
  requestAnimationFrame(() => {
    const { top, bottom } = section.getBoundingClientRect();
    const header = document.querySelector("header.top");
    // A notebook scrolls in a panel of its own.
    if (header === null) return section.scrollIntoView({ block: top < 0 ? "start" : "nearest" });
    const toolbar = Number(getComputedStyle(section).getPropertyValue("--toolbar-height"));
    const margin = header.getBoundingClientRect().bottom + toolbar;
    if (top < margin || bottom > innerHeight) scrollBy(0, top - margin);
  });
}

interface SceneProps extends Omit<ScreenProps, "children">, Trial {
  readonly game: ReturnType<typeof useGame>;
  readonly briefing: ComponentChildren;
  readonly sheet?: SheetSetting;
  /** Shown above the sheet. */
  readonly crown?: ComponentChildren;
  readonly caption?: ComponentChildren;
  readonly outcome?: ComponentChildren;
  /** The buttons below the run. */
  readonly bar?: ComponentChildren;
}

export function Scene({
  game,
  sheet = {},
  briefing,
  crown,
  caption,
  outcome,
  line,
  isGuilty,
  bar,
  ...screen
}: SceneProps) {
  const { aside } = useContext(Around);
  const { run, view } = game;
  const picture = lensOf(run.model) ? "sheet" : "stage";
  return (
    <Screen {...screen} class={`${screen.class ?? ""} on-${picture} ${run.broken ? "over" : ""}`}>
      <div class="speech">{briefing}</div>
      {picture === "stage" ? <Meters run={run} legend={view} /> : crown}
      <Floor {...game} {...{ picture, sheet }} isOver={false} />
      <p class="caption" role="status">
        {caption ?? <Coloured text={game.caption} values={view.values} />}
      </p>
      <div class="outcome" role="status">
        {outcome}
      </div>
      {bar}
      {aside({ line, isGuilty })}
    </Screen>
  );
}

/** A run that the learner watches. */
export interface Shown {
  readonly model: Model<ProtocolTypes>;
  readonly taps: Moves;
}

/** The run that made a repair necessary, as it is shown beside the question: after `count` taps, and perhaps to one proposer. */
export type Backdrop = Shown & Pick<SheetSetting, "seenBy"> & { readonly count: number };

const noMoves: Moves = [];

/**
 * The game after the first `count` taps of a run, on which nothing can be tapped.
 * @param marked the node at which a rule has just made the difference.
 */
export function useFrame({ model, taps }: Shown, count: number, marked?: NodeId): SceneProps["game"] {
  const replay = useMemo(() => {
    const run = runOf(model, taps.slice(0, count).flat());
    const tap = taps[count - 1] ?? [];
    return { run, tap, caption: captionOf(run, tap.length) };
  }, [model, taps, count]);
  const game = useGame({ model, moves: noMoves, onChange: () => undefined, replay });
  const view = useMemo(() => {
    // A broadcast of which no further copy will arrive is as good as lost, and the caption already reports a request.
    const groups = taps
      .slice(Math.max(0, count - 1))
      .flatMap((tap) => tap.map((action) => itemOf(game.run, [action]).group));
    const items = game.view.items.filter(
      ({ kind, group, status }) =>
        kind !== "request" && groups.includes(group) && !(count === taps.length && status === "waiting"),
    );
    const note = { tone: "fault", text: "the turning point" } as const;
    const rows = game.view.rows.map((row) => (row.lane === marked ? { ...row, note } : row));
    return { ...game.view, items, rows };
  }, [game.view]);
  return { ...game, view, step: count };
}
