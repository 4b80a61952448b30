import type { ComponentChildren } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { boardPlayback, choicesIn, lanesOf, runOf } from "../../../../course/board/index.ts";
import type { Playback } from "../../../../course/figures/index.ts";
import type { Model, ProtocolTypes, Script } from "../../../../protocols/core/index.ts";
import { Cards, Coloured } from "../player/panels.tsx";
import { Diagram } from "../player/player.tsx";
import { walkThrough, type Walk } from "../player/walk.ts";
import { Messages, OtherEvents } from "./messages.tsx";

export type Moves = readonly Script<ProtocolTypes>[];

export interface BoardProps {
  readonly title: string;
  readonly model: Model<ProtocolTypes>;
  readonly moves: Moves;
  readonly onChange: (moves: Moves) => void;
  readonly header: ComponentChildren;
  /** Whether to offer every step of the model, and not only deliveries, requests, timeouts and reboots. */
  readonly offersAll?: boolean;
  /** Shown above the violation, in place of the messages. */
  readonly onViolation?: ComponentChildren;
  /** Further contents of the bottom bar. */
  readonly children?: ComponentChildren;
}

/** The player's diagram and cards for a run that the user extends move by move. */
export function Board({
  title,
  model,
  moves,
  onChange,
  header,
  offersAll,
  onViolation,
  children,
}: BoardProps) {
  const run = useMemo(() => runOf(model, moves.flat()), [model, moves]);
  const choices = useMemo(() => choicesIn(run), [run]);
  const playback = useMemo(() => boardPlayback(run, title), [run]);
  const walk = useMemo(() => walkThrough(playback), [playback]);
  const since = walk.moves.length - (moves.at(-1)?.length ?? 0);
  const play = (move: Moves[number]): void => onChange([...moves, move]);
  const keep = (count: number): void => void (moves.length > 0 && onChange(moves.slice(0, count)));
  const buttonsOf = (lane: number) =>
    choices.atNodes
      .filter(({ node }) => node === lanesOf(run)[lane])
      .map(({ label, move }) => (
        <button key={label} type="button" onClick={() => play(move)}>
          {label}
        </button>
      ));
  const area = useFocusKeeper(moves);
  return (
    <section class="player board" aria-label={title}>
      <header>{header}</header>
      <History playback={playback} walk={walk} since={since} />
      <div class="controls" ref={area} tabIndex={-1}>
        <Cards playback={playback} walk={walk} step={walk.moves.length} since={since} footer={buttonsOf} />
        <div class="network">
          <div class="outcome" role="status">
            {walk.end.ending && onViolation}
            {walk.end.ending && <p class="soft">{walk.end.ending.text}</p>}
          </div>
          {!walk.end.ending && <Messages run={run} choices={choices} values={playback.values} play={play} />}
          {offersAll && <OtherEvents run={run} choices={choices} values={playback.values} play={play} />}
        </div>
      </div>
      <div class="bar">
        <button type="button" aria-disabled={moves.length === 0} onClick={() => keep(moves.length - 1)}>
          Undo
        </button>
        <button type="button" aria-disabled={moves.length === 0} onClick={() => keep(0)}>
          Start again
        </button>
        {children}
      </div>
    </section>
  );
}

/** A move usually removes the button that made it. The focus then goes to the element before the first control. */
function useFocusKeeper(moves: Moves) {
  const area = useRef<HTMLDivElement>(null);
  const focused = () => (area.current?.getRootNode() as ShadowRoot | undefined)?.activeElement ?? null;
  const hadFocus = focused() !== null;
  useLayoutEffect(() => {
    if (hadFocus && focused() === null) area.current!.focus({ preventScroll: true });
  }, [moves]);
  return area;
}

interface HistoryProps {
  readonly playback: Playback;
  readonly walk: Walk;
  /** The number of steps before the last move. */
  readonly since: number;
}

/** The diagram and the narration of the whole run. A click on a step of the diagram scrolls to its sentence. */
function History({ playback, walk, since }: HistoryProps) {
  const { moves } = walk;
  const [clicked, setClicked] = useState<{ readonly walk: Walk; readonly step: number } | null>(null);
  const step = clicked?.walk === walk ? clicked.step : moves.length;
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const item = list.current!.children[step - 1] as HTMLElement | undefined;
    list.current!.scrollTop = item ? item.offsetTop + item.offsetHeight - list.current!.clientHeight : 0;
  }, [walk, step]);
  const facts = moves.flatMap(({ milestone }) => (milestone ? `★ ${milestone}` : []));
  return (
    <div class="history">
      <Diagram
        playback={playback}
        walk={walk}
        time={step}
        go={(to) => setClicked({ walk, step: to })}
        isCompact
      />
      <div class="story">
        <ol ref={list} tabIndex={0} aria-label="The steps so far" aria-live="polite">
          {moves.map(({ text }, index) => (
            <li key={index} class={index >= since || index === step - 1 ? undefined : "soft"}>
              <Coloured text={text} values={playback.values} />
            </li>
          ))}
        </ol>
        <strong class="milestone" aria-live="polite">
          {facts.join("  ")}
        </strong>
      </div>
    </div>
  );
}
