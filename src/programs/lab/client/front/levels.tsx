import { useEffect, useRef, useState } from "preact/hooks";
import { levels, type Level } from "../../../../course/board/index.ts";
import { formatCount } from "../../../../text/index.ts";
import { lessonNumber } from "../../shared/paths.ts";
import { LazyLevel } from "../board/lazy-level.tsx";
import { levelResults } from "../board/results.ts";
import { useListeners } from "../ui/hooks.ts";

/** The first level with Paxos, which a visitor can win without having read anything. */
export const challenge = 3;

const linkTo = (level: number): string => `#level-${level}`;
const linkedLevel = (): number | undefined =>
  levels.find(({ number }) => linkTo(number) === location.hash)?.number;

/** The level that the address names, or else `first`, above the list of all levels with the learner's results. */
export function Levels({ first }: { readonly first: number }) {
  const [current, setCurrent] = useState(() => linkedLevel() ?? first);
  const place = useRef<HTMLDivElement>(null);
  useListeners((signal) => {
    const follow = (): void => {
      const linked = linkedLevel();
      if (linked === undefined) return;
      setCurrent(linked);
      place.current!.focus({ preventScroll: true });
      place.current!.scrollIntoView();
    };
    addEventListener("hashchange", follow, { signal });
  }, []);
  useEffect(() => void (linkedLevel() && place.current!.scrollIntoView()), []);
  return (
    <div class="levels" ref={place} tabIndex={-1}>
      <LazyLevel
        key={current}
        number={current}
        next={current < levels.length ? linkTo(current + 1) : undefined}
      />
      <nav aria-label="Levels">
        {levels.map((level) => (
          <LevelLink key={level.number} level={level} isCurrent={level.number === current} />
        ))}
      </nav>
    </div>
  );
}

/** A button that leads to a level. It also works if the address names that level already, and so does not change. */
export const LevelButton = ({ level: { number, title } }: { readonly level: Level }) => (
  <a class="button" href={linkTo(number)} onClick={() => document.querySelector(".levels")!.scrollIntoView()}>
    Win level {number}: {title}
  </a>
);

function LevelLink({ level, isCurrent }: { readonly level: Level; readonly isCurrent: boolean }) {
  const { number, title, lesson, par } = level;
  const best = levelResults.value[number]?.best ?? null;
  return (
    <a href={linkTo(number)} aria-current={isCurrent}>
      {number} · {title}{" "}
      <small class={best === null ? undefined : "won"}>
        {best === null ? `lesson ${lessonNumber(lesson)}` : `✓ won in ${formatCount(best, "move")}`}, par{" "}
        {par}
      </small>
    </a>
  );
}
