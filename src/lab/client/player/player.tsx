import { useEffect, useState } from "preact/hooks";
import type { Move, Playback } from "../../../figures/index.ts";
import { opensOnDiagram } from "../../../figures/stage/index.ts";
import { useListeners } from "../ui/hooks.ts";
import { BrokenRuleSteps, BrokenRuleView } from "./broken-rule.tsx";
import { BackToFirstRun, Bar, FullScreenButton, GameButtons, useKeyboard } from "./controls.tsx";
import { Diagram } from "./diagram.tsx";
import { Inspector, Jumps } from "./inspector.tsx";
import { AttackEnd, ListingView, StruckLine } from "./listing.tsx";
import { Narration } from "./narration.tsx";
import { Events, Question, SpotTheBug } from "./panels.tsx";
import { usePosition, type GameMemory, type Position } from "./position.ts";
import { RunStage, SheetOrStage } from "./run-stage.tsx";
import { Story } from "./story.tsx";

export interface PlayerProps {
  readonly playback: Playback;
  /** Called with the current step, so that an editor can highlight the line that sent its message. */
  readonly onStep?: (move: Move | null, step: number) => void;
  /** Hides the title, because the page already shows it above the player. */
  readonly isTold?: boolean;
  /** Unfolds the list of steps, because the page is about this run alone. */
  readonly isUnfolded?: boolean;
  readonly memory?: GameMemory | undefined;
  /** The step at which the run opens, instead of the usual one. */
  readonly opensAt?: number | undefined;
}

/**
 * Steps through a run message by message. While a question is open, everything that is drawn or announced comes from
 * the local view of the learner's node.
 */
export function Player(props: PlayerProps) {
  const { playback: whole, onStep, isTold = false, isUnfolded = false, memory, opensAt } = props;
  const position = usePosition(whole, memory, opensAt);
  const { playback, moves, step } = position;
  const { text, onKeyDown, onClickCapture } = useKeyboard(position);
  const move = moves[step - 1] ?? null;
  useEffect(() => onStep?.(move, step), [move, step]);
  const { debug, listing, votes, breach: broken } = playback;
  const [wantsDiagram, setWantsDiagram] = useState<boolean | null>(null);
  // Paper cannot be stepped through, so it gets a whole run as a diagram.
  useListeners(
    (signal) => {
      if (!playback.isFog) addEventListener("beforeprint", () => setWantsDiagram(true), { signal });
    },
    [playback],
  );
  const isDiagram =
    debug !== undefined || (!listing && (wantsDiagram ?? (!votes && opensOnDiagram(playback, moves))));
  const hasRun = !listing || moves.length > 0;
  return (
    <section
      class={playback.isFog ? "player fog" : debug ? "player debug" : "player"}
      aria-label={playback.title}
      onKeyDown={onKeyDown}
      onClickCapture={onClickCapture}
    >
      {!isTold && (
        <header>
          <p class="stake">{whole.goal ?? playback.title}</p>
        </header>
      )}
      {broken && <BrokenRuleView {...broken} />}
      {isDiagram && <Diagram {...position} />}
      {listing && hasRun && <ListingView {...position} listing={listing} />}
      {!debug &&
        !listing &&
        (isDiagram ? <RunStage {...position} hasOnlyCards /> : <SheetOrStage {...position} />)}
      {debug && (
        <Bar {...position}>
          <FullScreenButton />
        </Bar>
      )}
      <div class="turn" ref={text} tabIndex={-1} hidden={!hasRun}>
        {broken && <BrokenRuleSteps {...position} broken={broken} />}
        {debug && <Jumps {...position} debug={debug} />}
        {listing && <StruckLine {...listing} />}
        <Narration {...position}>{step === moves.length && <AttackEnd {...playback} />}</Narration>
        <Prompt {...position} />
        <GameButtons {...position} />
        <BackToFirstRun {...position} />
      </div>
      {debug && <Inspector {...position} debug={debug} />}
      {!debug && hasRun && (
        <Bar {...position}>
          {!listing && (
            <button type="button" class="switch" onClick={() => setWantsDiagram(!isDiagram)}>
              {isDiagram ? (votes ? "Sheet" : "Stage") : "Diagram"}
            </button>
          )}
        </Bar>
      )}
      {playback.note !== undefined && <p class="note">{playback.note}</p>}
      <AllSteps {...position} isUnfolded={isUnfolded} />
    </section>
  );
}

/** The whole of a counterexample or of an explored run, as the terminal lists it. */
function AllSteps({
  playback,
  moves,
  step,
  isExplored,
  isUnfolded,
}: Position & { readonly isUnfolded: boolean }) {
  const [isOpen, setIsOpen] = useState(isUnfolded);
  if (!(playback.isCounterexample || isExplored) || moves.length === 0) return null;
  return (
    <details class="all-steps" open={isOpen} onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary>The steps of this run</summary>
      {isOpen && (
        <Story playback={playback} moves={moves} step={step} label="The steps of this run" hasChanges />
      )}
    </details>
  );
}

/** What the reader can answer or choose at this step. */
function Prompt({ playback, moves, step, here, isExplored, tried, choose }: Position) {
  const move = moves[step - 1] ?? null;
  return (
    <>
      {playback.isRiddle && move !== null && (
        <SpotTheBug key={step} move={move} name={playback.lanes[move.lane ?? 0]!} />
      )}
      {here.question !== undefined && (
        <Question
          playback={playback}
          question={here.question}
          moves={here.moves}
          tried={tried}
          choose={choose}
        />
      )}
      {isExplored && (
        <Events
          moves={here.moves}
          playback={playback}
          isOpen={here.isOpen === true}
          next={moves[step]}
          choose={choose}
        />
      )}
    </>
  );
}
