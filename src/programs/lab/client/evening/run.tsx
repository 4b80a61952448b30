/** The review of a finished game. It is loaded lazily, with the simulator and the player. */
import { useEffect, useMemo, useRef } from "preact/hooks";
import { type SavedGame, review } from "../../../../course/evening/index.ts";
import { version } from "../../../../notebook/runtime/browser.ts";
import { mountPlayer, stepForward } from "../player/mount.tsx";
import { Button, download } from "../ui/controls.tsx";

/** The maximum number of mistakes to list. */
const maxMistakes = 8;

export function Run({ run }: { readonly run: SavedGame }) {
  // Leave moves after the end of the game out of the memo key. Otherwise a participant who joins late would reset the
  // step-by-step replay to its first step.
  const end = run.moves.findIndex(({ kind }) => kind === "tell");
  const played = JSON.stringify({ ...run, moves: run.moves.slice(0, end) });
  const { playback, mistakes, tooLate } = useMemo(() => review(run), [played]);
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => mountPlayer(container.current!, { playback }), [playback]);
  const begin = () => {
    container.current!.scrollIntoView({ block: "start" });
    stepForward(container.current!);
  };
  const save = () =>
    download(new Blob([JSON.stringify({ ...run, paxoslab: version })]), `evening-${run.kind}.json`);
  return (
    <section class="evening-run" aria-label="The run">
      <div class="choice">
        <Button class="strong" onClick={begin}>
          Step through the run
        </Button>
        <Button onClick={save}>Save the game</Button>
      </div>
      <div ref={container} />
      <details>
        <summary>Check each step against the protocol</summary>
        {tooLate && (
          <p>
            <strong>Too late at step {tooLate.step}.</strong> {tooLate.text}
          </p>
        )}
        <p>
          {mistakes.length === 0
            ? "The protocol allows every step: this is a run of Paxos."
            : `The protocol does not allow ${mistakes.length === 1 ? "this step" : `${mistakes.length} steps`}:`}
        </p>
        <ul>
          {mistakes.slice(0, maxMistakes).map(({ step, text }, index) => (
            <li key={index}>
              {step !== null && <strong>Step {step}. </strong>}
              {text}
            </li>
          ))}
          {mistakes.length > maxMistakes && <li>And {mistakes.length - maxMistakes} more.</li>}
        </ul>
      </details>
    </section>
  );
}
