import { useEffect, useRef, useState } from "preact/hooks";
import { levels, type Level } from "../../../../course/board/index.ts";
import { formatCount } from "../../../../text/index.ts";
import { lessonNumber } from "../../shared/paths.ts";
import { LazyLevel } from "../board/lazy-level.tsx";
import { loadLevel } from "../board/results.ts";
import { useListeners } from "../ui/hooks.ts";

/** The first level with Paxos, which a visitor can win without having read anything. */
const challenge = 3;

const linkTo = (level: number): string => `#level-${level}`;
const linkedLevel = (): number | undefined =>
  levels.find(({ number }) => linkTo(number) === location.hash)?.number;

/** The level that the address names, above the list of all levels with the learner's results. */
export function Levels() {
  const [current, setCurrent] = useState(() => linkedLevel() ?? challenge);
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

function LevelLink({ level, isCurrent }: { readonly level: Level; readonly isCurrent: boolean }) {
  const { number, title, lesson, par } = level;
  const { best } = loadLevel(number);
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
