import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Playback, Strike } from "../../../figures/index.ts";
import { Player } from "./player.tsx";

/** A listing's letters. A tap on one strikes its line, and opens the attack at the step that the line would have changed. */
export function Strikes({ listing, strikes }: Playback & { readonly strikes: readonly Strike[] }) {
  const [{ struck, taps }, setChoice] = useState({ struck: listing!.struck, taps: 0 });
  const { attack, text } = strikes.find(({ letter }) => letter === struck)!;
  const methods = [...new Set(strikes.map(({ method }) => method))];
  const hasRun = attack.listing!.steps.length > 0;
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void (taps > 0 && bringIntoView(host.current!)), [taps]);
  const button = (strike: Strike) => (
    <button
      key={strike.letter}
      type="button"
      value={strike.letter}
      title={`Strike out: ${strike.text}`}
      aria-label={`Strike line ${strike.letter}: ${strike.text}`}
      aria-pressed={strike.letter === struck}
      onClick={() => setChoice({ struck: strike.letter, taps: taps + 1 })}
    >
      {strike.letter}
    </button>
  );
  return (
    <div class="strikes" ref={host}>
      <div class="letters">
        {methods.map((name) => (
          <div key={name} role="group" aria-label={name}>
            <code class="soft">{name}</code>
            <span>{strikes.filter(({ method }) => method === name).map(button)}</span>
          </div>
        ))}
      </div>
      {!hasRun && (
        <code class="line">
          <b>{struck}</b>
          <del>{text}</del>
        </code>
      )}
      <Player key={taps} playback={attack} opensAt={taps === 0 ? undefined : attack.listing!.turn} />
    </div>
  );
}

/** Shows as much of the attack as fits above its sentence, and focuses that sentence, from where the arrow keys step. */
function bringIntoView(strikes: HTMLElement): void {
  const sentence = strikes.querySelector<HTMLElement>(".turn:not([hidden])");
  if (sentence === null) return strikes.querySelector<HTMLElement>('[aria-pressed="true"]')!.focus();
  sentence.focus({ preventScroll: true });
  // The sheet is drawn once its width is known, and moves what is below it.
  requestAnimationFrame(() => sentence.scrollIntoView({ block: "nearest" }));
}
