/** The screens of a level's repair, which show a run on the stage. */
import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import type { Repair } from "../../../course/repair/index.ts";
import { Floor } from "../board/floor.tsx";
import { Meters } from "../board/panels.tsx";
import { Coloured } from "../player/panels.tsx";
import { stepByKey, StepBar } from "../player/steps.tsx";
import { prefersReducedMotion, readingMs } from "../stage/motion.ts";
import { Screen, type ScreenProps } from "./screen.tsx";
import { useFrame } from "./use-frame.ts";
import type { Defeat } from "./use-judge.ts";

interface SceneProps extends Omit<ScreenProps, "children"> {
  readonly game: ReturnType<typeof useFrame>;
  readonly briefing: ComponentChildren;
  readonly caption?: ComponentChildren;
  readonly outcome?: ComponentChildren;
  /** The buttons below the run. */
  readonly bar?: ComponentChildren;
  readonly onBack: () => void;
}

export function Scene({ game, briefing, caption, outcome, bar, onBack, ...screen }: SceneProps) {
  const { run, view } = game;
  return (
    <Screen {...screen} class={`${screen.class ?? ""} ${run.broken ? "over" : ""}`}>
      <div class="speech">{briefing}</div>
      <Meters run={run} legend={view} />
      <Floor {...game} picture="stage" isOver={false} />
      <p class="caption" role="status">
        {caption ?? <Coloured text={game.caption} values={view.values} />}
      </p>
      <div class="outcome" role="status">
        {outcome}
      </div>
      {bar}
      <button type="button" class="link rules" onClick={onBack}>
        Back to your run
      </button>
    </Screen>
  );
}

interface WatchProps extends Pick<SceneProps, "onBack"> {
  readonly repair: Repair;
  readonly defeat: Defeat;
  /** The way on, which does not have to wait for the end of the run. */
  readonly onDone: () => void;
}

/** Plays the checker's run against a rule up to its turning point, and then to its end. */
export function Watch({ repair, defeat: { line, table, attack, reply }, onDone, onBack }: WatchProps) {
  const { taps, turn } = attack;
  const model = useMemo(() => repair.modelOf([table], attack.setting as never), [attack]);
  const [count, setCount] = useState(1);
  const [isPaused, setIsPaused] = useState(prefersReducedMotion);
  const [isAtTurn, isOver] = [count === turn?.after, count === taps.length];
  const goTo = (to: number, pauses: boolean): void => {
    setCount(Math.max(0, Math.min(taps.length, to)));
    setIsPaused(pauses || to === turn?.after);
  };
  const isPlaying = !isPaused && !isOver;
  useEffect(() => {
    const timer = isPlaying ? setTimeout(() => goTo(count + 1, false), readingMs) : undefined;
    return () => clearTimeout(timer);
  }, [count, isPlaying]);
  const remark = isAtTurn ? turn! : undefined;
  const game = useFrame({ model, taps }, count, remark?.node);
  const play = (): void => (isPlaying ? setIsPaused(true) : goTo(isOver ? 1 : count + 1, false));
  const steps = {
    step: count,
    last: taps.length,
    go: (to: number) => goTo(to, isPaused || to !== count + 1),
  };
  const briefing = (
    <p class="own-rule">
      <span>
        {repair.question} <strong>{repair.cards.find((card) => card.line === line)?.words}</strong>
      </span>
      <code>
        {repair.rule.name}: {line}
      </code>
    </p>
  );
  const caption = remark && (
    <span class="turning-point">
      <strong>Your rule makes the difference here.</strong>{" "}
      <Coloured text={remark.text} values={game.view.values} />
    </span>
  );
  const outcome = isOver && (
    <>
      <p class="ending harmful">✕ {repair.flaws[attack.kind]}</p>
      {reply && <p>{reply}</p>}
    </>
  );
  const bar = (
    <StepBar {...steps} isPlaying={isPlaying} onPlay={play}>
      <button type="button" class={isOver ? "onward primary" : "onward"} onClick={onDone}>
        Try another rule
      </button>
    </StepBar>
  );
  return (
    <Scene
      {...{ game, briefing, caption, outcome, bar, onBack }}
      stake="The checker has found a way to beat your rule."
      class={`${isAtTurn && !isOver ? "stopped" : ""} ${isAtTurn ? "at-turn" : ""}`}
      onKeyDown={(event) => stepByKey(event, steps)}
    />
  );
}
