import { useEffect, useRef, useState } from "preact/hooks";
import { allLevels, type Level, type Listed } from "../../../course/levels/index.ts";
import { openingLevel, openingTitle } from "../../../course/repair/index.ts";
import { dareIn } from "../../../course/repair/play/index.ts";
import { formatCount } from "../../../text/index.ts";
import { isLevelWon } from "../../shared/level-results.ts";
import { lessonNumber } from "../../shared/paths.ts";
import { LazyLevel } from "../board/lazy-level.tsx";
import { levelResults } from "../board/results.ts";
import { useListeners } from "../ui/hooks.ts";

type Game = Listed & Partial<Pick<Level, "par">>;

/** "Beat the checker", which needs no knowledge, and then the levels. */
export const games: readonly Game[] = [
  { number: openingLevel, title: openingTitle, lesson: "01-bmc-meeting" },
  ...allLevels,
];

const linkTo = (level: number): string => `#level-${level}`;
const linkedLevel = (): number | undefined =>
  dareIn(location.hash) ? openingLevel : games.find(({ number }) => linkTo(number) === location.hash)?.number;

interface LevelsProps {
  readonly first: number;
  /** The address at which the course continues after "Beat the checker". */
  readonly course: string | undefined;
}

/** The level that the address names, or else `first`. The list of all levels follows, except under a newcomer's unfinished opening game. */
export function Levels({ first, course }: LevelsProps) {
  const [current, setCurrent] = useState(() => linkedLevel() ?? first);
  const [dare, setDare] = useState(() => dareIn(location.hash));
  const hasList =
    current !== openingLevel || games.some(({ number }) => isLevelWon(levelResults.value, number));
  const place = useRef<HTMLDivElement>(null);
  useListeners((signal) => {
    const follow = (): void => {
      const linked = linkedLevel();
      if (linked === undefined) return;
      setCurrent(linked);
      setDare(dareIn(location.hash));
      place.current!.focus({ preventScroll: true });
      place.current!.scrollIntoView();
    };
    addEventListener("hashchange", follow, { signal });
  }, []);
  useEffect(() => void (linkedLevel() !== undefined && place.current!.scrollIntoView()), []);
  return (
    <div class="levels" ref={place} tabIndex={-1}>
      <LazyLevel
        key={dare ?? current}
        number={current}
        dare={dare}
        next={
          current === openingLevel ? course : current < allLevels.length ? linkTo(current + 1) : undefined
        }
      />
      {hasList && (
        <nav aria-label="Levels">
          {games.map((level) => (
            <LevelLink key={level.number} level={level} isCurrent={level.number === current} />
          ))}
        </nav>
      )}
    </div>
  );
}

/** A button that leads to a level. It also works if the address names that level already, and so does not change. */
export const LevelButton = ({ level: { number, title } }: { readonly level: Game }) => (
  <a class="button" href={linkTo(number)} onClick={() => document.querySelector(".levels")!.scrollIntoView()}>
    {number === openingLevel ? title : `Win level ${number}: ${title}`}
  </a>
);

function LevelLink({ level, isCurrent }: { readonly level: Game; readonly isCurrent: boolean }) {
  const { number, title, lesson, par } = level;
  const best = levelResults.value[number]?.best ?? null;
  const facts = [
    best === null
      ? lesson && `lesson ${lessonNumber(lesson)}`
      : `✓ won${number === openingLevel ? "" : ` in ${formatCount(best, "move")}`}`,
    par && (best === null ? formatCount(par, "move") : best > par && `aim for ${par}`),
  ];
  return (
    <a href={linkTo(number)} aria-current={isCurrent}>
      {number} · {title}{" "}
      <small class={best === null ? undefined : "won"}>{facts.filter(Boolean).join(", ")}</small>
    </a>
  );
}
