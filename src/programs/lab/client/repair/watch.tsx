import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Attack } from "../../../../course/repair/index.ts";
import { Coloured } from "../player/panels.tsx";
import { stepByKey, Steps } from "../player/steps.tsx";
import { prefersReducedMotion } from "../stage/motion.ts";
import { Scene, useFrame, type Shown } from "./scene.tsx";

interface WatchProps extends Shown {
  readonly stake: string;
  readonly class?: string;
  readonly briefing: ComponentChildren;
  /** Where the run stops by itself, and the words that introduce what happens there. */
  readonly turn?: Attack["turn"];
  readonly turnLabel?: string;
  /** Shown once the run is over. */
  readonly outcome?: ComponentChildren;
  /** The way on, which does not have to wait for the end of the run. */
  readonly next: { readonly label: string; readonly act: () => void };
}

const tapMs = 1_800;

/** Plays a run on the stage, up to its turning point, and then to its end. */
export function Watch({ model, taps, turn, turnLabel, outcome, next, briefing, ...screen }: WatchProps) {
  const [count, setCount] = useState(1);
  const [isPaused, setIsPaused] = useState(prefersReducedMotion);
  const [isAtTurn, isOver] = [count === turn?.after, count === taps.length];
  const goTo = (to: number, pauses: boolean): void => {
    setCount(Math.max(0, Math.min(taps.length, to)));
    setIsPaused(pauses || to === turn?.after);
  };
  const isPlaying = !isPaused && !isOver;
  useEffect(() => {
    const timer = isPlaying ? setTimeout(() => goTo(count + 1, false), tapMs) : undefined;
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
  const caption = remark && (
    <span class="turning-point">
      <strong>{turnLabel}</strong> <Coloured text={remark.text} values={game.view.values} />
    </span>
  );
  return (
    <Scene
      {...screen}
      class={`${screen.class ?? ""} ${isAtTurn ? "at-turn" : ""}`}
      game={game}
      briefing={briefing}
      caption={caption}
      outcome={isOver && outcome}
      onKeyDown={(event) => stepByKey(event, steps)}
    >
      <Steps {...steps} />
      <span class="soft">
        {count}/{taps.length}
      </span>
      <button type="button" class={isAtTurn && !isOver ? "switch primary" : "switch"} onClick={play}>
        {isOver ? "Replay" : isPlaying ? "Pause" : "Play on"}
      </button>
      <button type="button" class={isOver ? "onward primary" : "onward"} onClick={next.act}>
        {next.label}
      </button>
    </Scene>
  );
}
