import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { ballotsIn, lensOf, runOf } from "../../../tools/board/index.ts";
import type { Attack } from "../../../course/repair/index.ts";
import { Coloured } from "../player/panels.tsx";
import { stepByKey, StepBar } from "../player/steps.tsx";
import { prefersReducedMotion, readingMs } from "../stage/motion.ts";
import { Scene, useFrame, type Shown, type Trial } from "./scene.tsx";

interface WatchProps extends Shown, Pick<Trial, "line"> {
  readonly stake: string;
  readonly class?: string;
  readonly briefing: ComponentChildren;
  /** Whether the run defeats its rule. Otherwise it stops to show what a proposer knows, and not where the rule went wrong. */
  readonly isAttack?: boolean;
  /** Where the run stops by itself, and the words that introduce what happens there. */
  readonly turn?: Attack["turn"] | undefined;
  readonly turnLabel?: string;
  /** Shown once the run is over. */
  readonly outcome?: ComponentChildren;
  /** The way on, which does not have to wait for the end of the run. */
  readonly next: { readonly label: string; readonly act: () => void };
}

/** Plays a run up to its turning point, and then to its end. */
export function Watch({ model, taps, isAttack, turn, turnLabel, outcome, next, ...scene }: WatchProps) {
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
  const ballots = useMemo(() => lensOf(model) && ballotsIn(runOf(model, taps.flat())), [model, taps]);
  const seenBy = isAttack ? undefined : remark?.node;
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
  const bar = (
    <StepBar {...steps} isPlaying={isPlaying} onPlay={play}>
      <button type="button" class={isOver ? "onward primary" : "onward"} onClick={next.act}>
        {next.label}
      </button>
    </StepBar>
  );
  return (
    <Scene
      {...scene}
      {...{ game, caption, bar }}
      class={`${scene.class ?? ""} ${isAtTurn && !isOver ? "stopped" : ""} ${isAtTurn && isAttack ? "at-turn" : ""}`}
      sheet={{ ballots, seenBy, hasVerdicts: isOver || seenBy !== undefined, turnAt: remark?.node }}
      isGuilty={isAttack && count >= (turn?.after ?? taps.length)}
      outcome={isOver && outcome}
      onKeyDown={(event) => stepByKey(event, steps)}
    />
  );
}
