import { useEffect, useRef } from "preact/hooks";
import { type Move, type Playback, drawSteps } from "../../../figures/index.ts";
import { useWidth } from "../ui/use-width.ts";
import type { Position } from "./position.ts";

function failingMoment({ debug, breach: broken }: Playback, moves: readonly Move[]) {
  if (broken)
    return {
      step: broken.step - 1,
      lane: moves[broken.step - 1]?.lane ?? null,
      label: broken.marks ? "marked step" : broken.rule,
    };
  if (!debug) return undefined;
  const { failingStep, landmark, cause } = debug;
  const step = (cause?.step ?? failingStep) - 1;
  return landmark === undefined
    ? { step, lane: moves[step]?.lane ?? null, label: cause?.label ?? "fails here" }
    : { step, lane: null, label: landmark };
}

type DiagramProps = Pick<Position, "playback" | "walk" | "time" | "go"> &
  Partial<Pick<Position, "answered" | "isPlaying">> & {
    readonly reveal?: Position["reveal"];
    readonly isCompact?: boolean;
    readonly height?: number;
  };

export function Diagram({
  playback,
  walk,
  time,
  answered,
  reveal,
  isPlaying = false,
  isCompact,
  height,
  go,
}: DiagramProps) {
  const { moves } = walk;
  const host = useRef<HTMLDivElement>(null);
  const width = useWidth(host);
  const moment = failingMoment(playback, moves) ?? reveal;
  const isAsking = walk.end.question !== undefined;
  const { names, size, parts, nowAt } = drawSteps(
    { playback, moves, isAsking, step: time, answered, isPlaying, isCompact, height, moment },
    width,
  );
  useEffect(() => {
    const { current } = host;
    if (current && current.scrollWidth > current.clientWidth)
      current.scrollLeft = nowAt - current.clientWidth * 0.6;
  }, [time, width]);
  const onStepClick = ({ target }: MouseEvent): void => {
    const { step } = (target as SVGElement).dataset;
    if (step !== undefined) go(Number(step));
  };
  return (
    <div class="diagram" aria-hidden="true">
      <div class="names" dangerouslySetInnerHTML={{ __html: names }} />
      <div class="scrolled" ref={host} onClick={onStepClick}>
        <svg {...size}>
          {/* A step changes few parts, and the others are neither parsed nor laid out again. */}
          {parts.map((part, index) => (
            <g key={index} dangerouslySetInnerHTML={{ __html: part }} />
          ))}
        </svg>
      </div>
    </div>
  );
}
