/** A round of the opening game on a slide: the attack, the question, and the rule that answers it. */
import { useMemo, useState } from "preact/hooks";
import { chamberQuestion, meetingWith } from "../../../course/repair/finale/index.ts";
import {
  openingLevel,
  rounds,
  tableOf,
  type Attack,
  type RuleQuestion,
  type Table,
} from "../../../course/repair/index.ts";
import {
  attackOn,
  briefingOn,
  colabasView,
  finalSheet,
  plans,
  solutionOf,
  testOf,
  underOwnRules,
  type Beat,
  type Position,
} from "../../../course/repair/play/index.ts";
import type { Sheet } from "../../../figures/sheet/index.ts";
import { runOf } from "../../../tools/board/index.ts";
import { letterOf } from "../../shared/deck/slide.ts";
import { Coloured } from "../player/panels.tsx";
import { recordedAnswer, tablesOfCards } from "../repair/checker.ts";
import { Chamber } from "../repair/chamber.tsx";
import type { Shown } from "../repair/use-frame.ts";
import { BoardSlide } from "./board.tsx";
import { Fit } from "./canvas.tsx";
import { howToChoose, indexOfLetter, useBeats, useStatus, type Clicker } from "./clicker.ts";

interface RoundProps {
  readonly round: number;
  readonly clicker: Clicker;
}

const correctTables = (count: number): readonly Table[] =>
  rounds.slice(0, count).map(({ rule }) => tableOf(rule, rule.correct));

export const RoundSlide = (props: RoundProps) =>
  props.round < rounds.length ? <Round {...props} /> : <Finale {...props} />;

/**
 * The beats of a round whose question comes at `asking`. The next one picks the right card, and a letter picks any.
 *
 * @returns the beat, and the index of the card that has been picked, or −1.
 */
function useCards(clicker: Clicker, asking: number, { cards }: RuleQuestion, right: number) {
  const [beat, setBeat] = useBeats(clicker, asking + 1, { onPaper: asking });
  const [wrong, setWrong] = useState(-1);
  const { press } = clicker;
  clicker.press = (by) => {
    setWrong(-1);
    return (wrong !== -1 && by < 0) || press(by);
  };
  clicker.choose = (letter) => {
    const index = indexOfLetter(letter);
    if (cards[index] === undefined) return;
    setBeat(index === right ? asking + 1 : asking);
    setWrong(index === right ? -1 : index);
  };
  return [beat, beat > asking ? right : wrong] as const;
}

/** A beat, played by a shortest way. */
const solved = (beat: Beat) => ({ model: beat.model, taps: solutionOf(beat) }) as unknown as Shown;

const redraw = (sheet: Sheet, run: unknown): Sheet => underOwnRules(sheet, run as Position);

function Round({ round: index, clicker }: RoundProps) {
  const round = rounds[index]!;
  const tables = useMemo(() => correctTables(index), [index]);
  const ownTables = tablesOfCards(openingLevel, index);
  const right = ownTables.indexOf(tableOf(round.rule, round.rule.correct));
  const { model, taps } = useMemo(() => solved(attackOn(tables)), [index]);
  const [beat, picked] = useCards(clicker, taps.length + 1, round, right);
  useStatus(
    clicker,
    beat <= taps.length ? `move ${beat} of ${taps.length}` : picked === right ? "" : howToChoose,
  );
  const answer = useMemo(() => {
    if (picked === -1) return null;
    const tried = [...tables, ownTables[picked]!];
    if (picked === right) return solved(testOf(tried));
    // Every card has a recorded attack.
    const attack = recordedAnswer({ level: openingLevel, tables: tried }, rounds) as Attack;
    return { taps: attack.taps, model: round.modelOf(tried, attack.setting as never) };
  }, [picked]);
  const { position, isColabasView } = useMemo(
    () => briefingOn(tables, runOf(model, taps.flat()) as unknown as Position),
    [model],
  );
  const title = `Round ${index + 1}`;
  if (beat <= taps.length) {
    const { goal, briefing, outcome } = round.attack;
    const caption = beat === taps.length ? <p class="ending harmful">{outcome}</p> : undefined;
    return (
      <BoardSlide heading={`${title}. ${goal}`} {...{ model, taps, caption, redraw }} count={beat}>
        <p class="soft">{briefing}</p>
      </BoardSlide>
    );
  }
  const caption = <Cards {...{ clicker, picked, right }} question={round} />;
  const heading = `${title}. ${round.question}`;
  if (answer) return <BoardSlide {...answer} {...{ heading, caption, redraw }} count={answer.taps.length} />;
  return (
    <BoardSlide
      {...{ heading, model, taps, caption }}
      count={taps.length}
      redraw={() => (isColabasView ? colabasView(position, false) : finalSheet(position, 0, true))}
    />
  );
}

interface CardsProps extends Pick<RoundProps, "clicker"> {
  readonly question: RuleQuestion;
  readonly picked: number;
  readonly right: number;
}

function Cards({ question: { briefing, cards }, picked, right, clicker }: CardsProps) {
  const card = cards[picked];
  if (card)
    return (
      <>
        <p class={picked === right ? "ending met" : "ending harmful"}>
          {picked === right ? "✓" : "✕"} {card.words}
        </p>
        <p>
          <Coloured text={card.reply} values={plans} />
        </p>
      </>
    );
  return (
    <>
      <p class="soft">{briefing}</p>
      {cards.map(({ words }, index) => (
        <button key={words} type="button" onClick={() => clicker.choose(letterOf(index))}>
          <b>{letterOf(index)}</b> {words}
        </button>
      ))}
    </>
  );
}

function Finale({ clicker }: RoundProps) {
  const { cards, rule, question } = chamberQuestion;
  const right = cards.findIndex(({ table }) => table === tableOf(rule, rule.correct));
  const [, picked] = useCards(clicker, 0, chamberQuestion, right);
  useStatus(clicker, picked === right ? "" : howToChoose);
  const meeting = useMemo(() => meetingWith(correctTables(rounds.length), cards[picked]?.table), [picked]);
  return (
    <section class="run" aria-label={question}>
      <p class="stake">The whole council. {question}</p>
      <div class="halves">
        <Chamber meeting={meeting} />
        <Fit max={18}>
          <Cards {...{ clicker, picked, right }} question={chamberQuestion} />
        </Fit>
      </div>
    </section>
  );
}
