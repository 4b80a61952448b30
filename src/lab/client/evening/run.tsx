/** The detailed review of a finished game, for one reader. It is loaded lazily, with the player. */
import { useEffect, useMemo, useRef } from "preact/hooks";
import { type SavedGame, review } from "../../../course/evening/index.ts";
import { mountPlayer } from "../player/mount.tsx";

/** The maximum number of mistakes to list. */
const maxMistakes = 8;

export function Run({ run }: { readonly run: SavedGame }) {
  const { playback, mistakes, tooLate } = useMemo(() => review(run), [JSON.stringify(run)]);
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => mountPlayer(container.current!, { playback }), [playback]);
  return (
    <section class="evening-run" aria-label="The run">
      <div ref={container} />
      <details hidden={run.kind === "free"}>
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
