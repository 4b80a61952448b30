/** The slides of a recorded run: one to step through, a game, or the attacks on a listing. */
import { useMemo, useState } from "preact/hooks";
import type { Playback, Strike } from "../../../figures/index.ts";
import { cardAt, itemsAt, opensOnDiagram, rowsAt } from "../../../figures/stage/index.ts";
import { fold } from "../../shared/deck/fold.ts";
import { letterOf } from "../../shared/deck/slide.ts";
import { Handler } from "../player/listing.tsx";
import { Narration } from "../player/narration.tsx";
import { Coloured } from "../player/panels.tsx";
import { answersIn, choicesFrom, walkThrough, winningAnswers } from "../player/walk.ts";
import { canvas, Fit } from "./canvas.tsx";
import { howToChoose, indexOfLetter, useBeats, useStatus, type Clicker } from "./clicker.ts";
import { FreeSpace, RunPicture, WithPlayerStyles } from "./pictures.tsx";

interface Props {
  readonly playback: Playback;
  readonly clicker: Clicker;
}

export function RunSlide(props: Props) {
  const { strikes, situations } = props.playback;
  const isGame = situations.some(({ question }) => question !== undefined);
  return (
    <WithPlayerStyles>
      {strikes ? (
        <Attacks {...props} strikes={strikes} />
      ) : isGame ? (
        <Game {...props} />
      ) : (
        <Steps {...props} />
      )}
    </WithPlayerStyles>
  );
}

/** A run after some answers. At a question, it is the run as the player's node has seen it. */
function useRun(whole: Playback, given: readonly number[] = []) {
  return useMemo(() => {
    const choices = choicesFrom(whole, given);
    const full = walkThrough(whole, choices);
    const playback = full.end.seen ?? whole;
    const walk = playback === whole ? full : walkThrough(playback);
    const answers = answersIn(whole, full, choices);
    const answered = Math.max(-1, ...choices.keys());
    return {
      whole,
      playback,
      walk,
      moves: walk.moves,
      answers,
      answered,
      end: full.end,
      reveal: full.end.reveal,
    };
  }, [whole, given.join()]);
}

type Run = ReturnType<typeof useRun>;

interface PictureProps extends Run {
  readonly step: number;
  /** The first step that will be shown on the stage, or null for the diagram. */
  readonly stageFrom: number | null;
}

function Picture({ playback, moves, step, stageFrom, answered, reveal }: PictureProps) {
  const steps = useMemo(
    () =>
      stageFrom === null
        ? null
        : Array.from({ length: moves.length + 1 - stageFrom }, (_, nth) =>
            itemsAt(playback, moves, stageFrom + nth),
          ),
    [playback, moves, stageFrom],
  );
  const stage = steps && {
    steps,
    frame: { ...playback, rows: rowsAt(playback, moves, step), items: steps[step - stageFrom!]! },
  };
  return (
    <FreeSpace>
      {(size) => <RunPicture {...{ size, playback, moves, step, stage, answered, reveal }} />}
    </FreeSpace>
  );
}

const Told = (props: Run & { readonly step: number }) => (
  <Narration {...props} isPlaying={false} isReplay={false} />
);

function Steps({ playback, clicker }: Props) {
  const run = useRun(playback);
  const { length } = run.moves;
  const [step] = useBeats(clicker, length, { first: Math.min(1, length) });
  useStatus(clicker, `step ${step} of ${length}`);
  const isDiagram =
    clicker.opensAt === "paper" ||
    (playback.isCounterexample ?? playback.isTimed ?? playback.inFlight === undefined);
  return (
    <section class="run" aria-label={playback.title}>
      <p class="stake">{playback.title}</p>
      <Picture {...run} step={step} stageFrom={isDiagram ? null : 0} />
      <Fit max={16} class="words">
        <Told {...run} step={step} />
      </Fit>
    </section>
  );
}

/** The player's view at its last question, with the card as the answer has left it. */
function withAnswer(asked: Run, { whole, moves, answered }: Run): Run {
  const { playback } = asked;
  if (!playback.isFog || answered === -1) return asked;
  const cards = [...playback.cards, cardAt(whole, moves, whole.you!, answered + 1)];
  const answer = { ...asked.moves.at(-1)!, cards: [[playback.you!, cards.length - 1] as const] };
  return {
    ...asked,
    playback: { ...playback, cards, values: whole.values },
    moves: [...asked.moves.slice(0, -1), answer],
  };
}

/** A press gives the answer that wins. A letter gives any answer, after which a press puts it right. */
function Game({ playback: whole, clicker }: Props) {
  const winning = useMemo(() => winningAnswers(whole), [whole]);
  const [given, setGiven] = useState(clicker.opensAt === "end" ? winning : []);
  const run = useRun(whole, given);
  const { question, moves: offered } = run.end;
  clicker.press = (by) => {
    const wrong = given.findIndex((answer, index) => answer !== winning[index]);
    const next = by < 0 ? given.slice(0, -1) : winning.slice(0, (wrong === -1 ? given.length : wrong) + 1);
    setGiven(next);
    return next.join() !== given.join();
  };
  clicker.choose = (letter) => {
    // After the outcome, a letter replaces the last answer.
    const earlier = question === undefined ? given.slice(0, -1) : given;
    const next = [...earlier, indexOfLetter(letter)];
    if (choicesFrom(whole, next).size === next.length) setGiven(next);
  };
  useStatus(clicker, question === undefined ? "" : howToChoose);
  const step = run.moves.length;
  // The whole run is legible on a projector only as a sheet, so any other game keeps the player's view.
  const isKept = question === undefined && whole.votes === undefined;
  const asked = useRun(whole, isKept ? given.slice(0, -1) : given);
  const pictured = useMemo(() => (isKept ? withAnswer(asked, run) : run), [isKept, asked, run]);
  const isDiagram = opensOnDiagram(pictured.playback, pictured.moves);
  return (
    <section class={question === undefined ? "run game over" : "run game"} aria-label={whole.title}>
      <p class="stake">
        {question === undefined
          ? `The answer: ${run.answers.at(-1)?.chosen.choice}`
          : (whole.goal ?? whole.title)}
      </p>
      <Picture
        {...pictured}
        step={pictured.moves.length}
        stageFrom={isDiagram ? null : pictured.moves.length}
      />
      <Fit max={whole.votes ? 15 : 18} class={whole.votes ? "words" : "words roomy"}>
        {question === undefined ? (
          <Told {...run} step={step} />
        ) : (
          <>
            <p>
              <Coloured text={question} values={whole.values} />
            </p>
            <p class="choices">
              {offered.map(({ choice }, index) => (
                <button key={choice} type="button" onClick={() => clicker.choose(letterOf(index))}>
                  <b>{letterOf(index)}</b> {choice}
                </button>
              ))}
            </p>
          </>
        )}
      </Fit>
    </section>
  );
}

/** The characters, of 7.2 pixels each, that fit beside the buttons of these letters. */
const columnsBeside = (strikes: readonly Strike[]): number =>
  Math.floor((canvas.width - 72 - 22 * strikes.length) / 7.2);

/** A letter strikes its line, and the presses then play the attack. */
function Attacks({ playback, strikes, clicker }: Props & { readonly strikes: readonly Strike[] }) {
  const [struck, setStruck] = useState(playback.listing!.struck);
  const strike = strikes.find(({ letter }) => letter === struck)!;
  clicker.choose = (key) => setStruck(strikes.some(({ letter }) => letter === key) ? key : struck);
  return (
    <section class="run" aria-label={playback.title}>
      <p class="struck">
        <code class="line">
          <b>{struck}</b>
          <del>{fold(strike.text, columnsBeside(strikes))}</del>
        </code>
        <span class="letters">
          {strikes.map(({ letter }) => (
            <button
              key={letter}
              type="button"
              aria-label={`Strike line ${letter}`}
              aria-pressed={letter === struck}
              onClick={() => setStruck(letter)}
            >
              {letter}
            </button>
          ))}
        </span>
      </p>
      <Attack key={struck} {...strike} clicker={clicker} />
    </section>
  );
}

/** A handler's code is too wide to go beside a sheet, so only its name and any remark on a step are shown. */
function Attack({ attack: playback, method, clicker }: Strike & Pick<Props, "clicker">) {
  const run = useRun(playback);
  const listing = playback.listing!;
  const { length } = run.moves;
  const [step] = useBeats(clicker, length, { first: Math.min(1, length) });
  useStatus(clicker, `Shift + letter strikes a line · step ${step} of ${length}`);
  return (
    <div class="halves">
      <Picture {...run} step={step} stageFrom={null} />
      <Fit max={18}>
        <p class="soft">
          Line {listing.struck} is in <code>{method}</code>.
        </p>
        <Told {...run} step={step} />
        {step === length ? (
          <p class="ending harmful">{playback.title}</p>
        ) : (
          <Handler {...listing.steps[step - 1]} ran={[]} listing={listing} />
        )}
      </Fit>
    </div>
  );
}
