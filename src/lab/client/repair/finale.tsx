/** The end of "Beat the checker": the checker gives up, and the learner's rules meet the chamber of 227. */
import type { ComponentChildren } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { drawThumbnail } from "../../../figures/sheet/index.ts";
import {
  chamberQuestion,
  meetingWith,
  sampleSheet,
  type Meeting,
} from "../../../course/repair/finale/index.ts";
import { openingLevel, rounds, type Table } from "../../../course/repair/index.ts";
import { challenges, plans, sandbags, type Challenge } from "../../../course/repair/play/index.ts";
import type { SavedRepair } from "../../shared/level-results.ts";
import type { LevelProps } from "../board/props.ts";
import { SheetSvg } from "../player/sheet-svg.tsx";
import { prefersReducedMotion } from "../stage/motion.ts";
import { checker } from "./art.ts";
import { Chamber } from "./chamber.tsx";
import { Choose } from "./choose.tsx";
import { Art } from "./city.tsx";
import { Program } from "./program.tsx";
import { replacedLines, usableRepairs } from "./saved-rules.ts";
import { Screen } from "./screen.tsx";
import { useRuleInput } from "./use-rule-input.ts";

export interface FinaleProps extends Pick<LevelProps, "next"> {
  /** The five rules, and what was saved as the answer to the sixth question. */
  readonly repairs: readonly SavedRepair[];
  /** Whether the fifth rule has only just passed. */
  readonly isFresh: boolean;
  readonly onChange: (repairs: readonly SavedRepair[]) => void;
  readonly onChallenge: (challenge: Challenge) => void;
}

export function Finale({ repairs, isFresh, next, onChange, onChallenge }: FinaleProps) {
  const [isSearching, setIsSearching] = useState(isFresh);
  const five = repairs.slice(0, rounds.length);
  const sixth = usableRepairs(repairs, [...rounds, chamberQuestion])[rounds.length];
  const rules = {
    lines: five.map(({ line }) => line),
    tables: five.map(({ table }) => table),
    states: five.at(-1)!.states,
  };
  const meeting = useMemo(() => sixth && meetingWith(rules.tables, sixth.table), [sixth]);
  const restart = (
    <button type="button" class="link" onClick={() => onChange([])}>
      Clear my rules and play again
    </button>
  );
  if (isSearching) return <Search {...rules} onDone={() => setIsSearching(false)} />;
  if (meeting?.signed.length === 1)
    return (
      <Won {...rules} {...{ meeting, next, restart, onChallenge }} lines={rules.lines.with(0, sixth!.line)} />
    );
  // A single run judges the sixth rule.
  return (
    <SixthQuestion
      {...rules}
      restart={restart}
      onPass={(line, table) => onChange([...five, { line, table, states: 1 }])}
    />
  );
}

interface Rules {
  readonly lines: readonly string[];
  readonly tables: readonly Table[];
  /** How many situations the checker has searched. */
  readonly states: number;
}

const Score = ({ count, hasGivenUp }: { readonly count: number; readonly hasGivenUp: boolean }) => (
  <div class="tried">
    <Art class="checker" svg={checker(hasGivenUp ? "beaten" : "sly")} />
    <p>
      <b>{count.toLocaleString("en")}</b> situations tried, with three voters and three attempts.{" "}
      <strong>{hasGivenUp ? "The checker gives up." : "None has both plans signed."}</strong>
    </p>
  </div>
);

const [sampleCount, sampleMs] = [40, 70];

/** Counts up to the size of the search, which has already ended, beside some of the runs that it covered. */
function Search({ lines, tables, states, onDone }: Rules & { readonly onDone: () => void }) {
  const sample = (seed: number) => drawThumbnail(sampleSheet(tables, seed), plans);
  const [wall, setWall] = useState(() =>
    Array.from({ length: prefersReducedMotion() ? sampleCount : 0 }, (_, seed) => sample(seed)),
  );
  const isOver = wall.length === sampleCount;
  useEffect(() => {
    const timer = isOver ? undefined : setTimeout(() => setWall([...wall, sample(wall.length)]), sampleMs);
    return () => clearTimeout(timer);
  }, [wall]);
  const stake = isOver ? (
    <>
      Your rules hold <em>in every order.</em>
    </>
  ) : (
    <>
      The checker tries <em>every order.</em>
    </>
  );
  return (
    <Screen stake={stake} class="finale">
      <Score count={Math.round(states * (wall.length / sampleCount) ** 2)} hasGivenUp={isOver} />
      <div class="wall">
        {Array.from({ length: sampleCount }, (_, index) => (
          <span key={index}>{wall[index] && <SheetSvg {...wall[index]} />}</span>
        ))}
        <p class="soft">
          Some of those runs. A few stop before anything is signed, but none signs both plans.
        </p>
      </div>
      <div class="speech">
        <Program lines={lines} />
      </div>
      <p class="outcome choices">
        <button type="button" class={isOver ? "onward primary" : "onward"} onClick={onDone}>
          Now try the whole council
        </button>
      </p>
    </Screen>
  );
}

type Restart = { readonly restart: ComponentChildren };

function SixthQuestion({
  lines,
  tables,
  states,
  restart,
  onPass,
}: Rules & Restart & { readonly onPass: (line: string, table: Table) => void }) {
  const { cards, question, briefing } = chamberQuestion;
  const [tried, setTried] = useState(() => ({
    line: lines[0]!,
    reply: briefing as string,
    meeting: meetingWith(tables),
    isFirst: true,
  }));
  const input = useRuleInput(
    chamberQuestion,
    cards.map(({ table }) => table),
    (line, table) => {
      const meeting = meetingWith(tables, table);
      if (meeting.signed.length === 1) {
        onPass(line, table);
        return null;
      }
      const isStuck = meeting.signed.length === 0;
      const reply =
        cards.find((card) => card.table === table)?.reply ??
        `${isStuck ? "Neither" : "Each"} side of the flood had enough votes.`;
      setTried({ line, reply, meeting, isFirst: false });
      return isStuck ? "gets stuck" : "unsafe";
    },
  );
  const [lead, blow] = tried.isFirst
    ? ["You beat the checker.", "Then 227 turned up."]
    : tried.meeting.signed.length === 0
      ? ["The water rises.", "Nothing is signed."]
      : ["The fund is spent twice.", "Both are signed."];
  return (
    <Screen
      stake={
        <>
          {lead} <em>{blow}</em>
        </>
      }
      class="finale lost"
    >
      {tried.isFirst && <Score count={states} hasGivenUp />}
      <Chamber meeting={tried.meeting}>
        {tried.reply}
        <span class="guilty">
          <code>enough: {tried.line}</code> <strong>✕ bug</strong>
        </span>
      </Chamber>
      <div class="speech">
        <p class="challenge">{question}</p>
        <Choose {...input} replaced={replacedLines(openingLevel, rounds.length, chamberQuestion)} />
      </div>
      <details class="outcome">
        <summary>Your five rules</summary>
        <Program lines={lines} />
        {restart}
      </details>
    </Screen>
  );
}

function Won({
  lines,
  states,
  meeting,
  next,
  restart,
  onChallenge,
}: Rules & Restart & Pick<FinaleProps, "next" | "onChallenge"> & { readonly meeting: Meeting }) {
  return (
    <Screen
      stake={
        <>
          You have <em>invented Paxos.</em>
        </>
      }
      class="finale won"
    >
      <Score count={states} hasGivenUp />
      <Chamber meeting={meeting}>{chamberQuestion.cards[1].reply}</Chamber>
      <div class="dares" role="group" aria-labelledby="dares">
        <p class="challenge" id="dares">
          Take one rule away, break Paxos, and challenge a friend.
        </p>
        {challenges.map((challenge) => (
          <button type="button" class="card" key={challenge.slug} onClick={() => onChallenge(challenge)}>
            {sandbags[challenge.round]}
          </button>
        ))}
      </div>
      <div class="speech">
        <Program lines={lines} isNamed />
        <p class="soft">
          With your numbered attempts (the <b>unique-ballot rule</b>) and honest answers (the{" "}
          <b>promise rule</b>), that is the whole protocol. Databases use it to keep their copies in
          agreement. A search this small is not yet a proof.
        </p>
      </div>
      <p class="outcome choices">
        {next && (
          <a href={`${next}#why-your-rules-work`} class="onward primary">
            Why your rules work
          </a>
        )}
        {restart}
      </p>
    </Screen>
  );
}
