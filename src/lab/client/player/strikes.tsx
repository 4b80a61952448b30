import { useState } from "preact/hooks";
import type { Playback, Strike } from "../../../figures/index.ts";
import { Player } from "./player.tsx";

/** A listing's letters. A tap on one strikes its line, and plays the attack. */
export function Strikes({ listing, strikes }: Playback & { readonly strikes: readonly Strike[] }) {
  const [{ struck, taps }, setChoice] = useState({ struck: listing!.struck, taps: 0 });
  const { attack, text } = strikes.find(({ letter }) => letter === struck)!;
  const methods = [...new Set(strikes.map(({ method }) => method))];
  const button = (strike: Strike) => (
    <button
      key={strike.letter}
      type="button"
      title={strike.text}
      aria-label={`Strike line ${strike.letter}`}
      aria-pressed={strike.letter === struck}
      onClick={() => setChoice({ struck: strike.letter, taps: taps + 1 })}
    >
      {strike.letter}
    </button>
  );
  return (
    <div class="strikes">
      <div class="letters">
        {methods.map((name) => (
          <div key={name} role="group" aria-label={name}>
            <code class="soft">{name}</code>
            <span>{strikes.filter(({ method }) => method === name).map(button)}</span>
          </div>
        ))}
      </div>
      <code class="line">
        <b>{struck}</b>
        <del>{text}</del>
      </code>
      <Player key={taps} playback={attack} playsFrom={taps === 0 ? undefined : attack.listing!.turn} />
    </div>
  );
}
