import { render } from "preact";
import type { Playback } from "../../../../course/figures/index.ts";
import { Player, type PlayerProps } from "./player.tsx";
import css from "./player.css?inline";

/** Draws the player into an element, apart from the styles of the page around it. */
export function mountPlayer(host: HTMLElement, props: PlayerProps): void {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  if (root.childNodes.length === 0) {
    const style = document.createElement("style");
    style.textContent = css;
    root.append(style, document.createElement("div"));
  }
  const place = root.lastElementChild!;
  // Another run begins at its beginning.
  if (shown.get(host) !== props.playback) render(null, place);
  shown.set(host, props.playback);
  render(<Player {...props} />, place);
}

/** As if the learner had pressed the arrow in the player, which has the focus from then on. */
export function stepForward(host: HTMLElement): void {
  const turn = host.shadowRoot?.querySelector<HTMLElement>(".turn");
  turn?.focus({ preventScroll: true });
  turn?.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
}

const shown = new WeakMap<HTMLElement, Playback>();

/** Puts a player in the place of the plain list of steps, in every output that has none yet. */
export function mountAll(scope: ParentNode): void {
  for (const element of scope.querySelectorAll<HTMLElement>(".paxoslab-player:not([data-live])")) {
    const json = element.querySelector('script[type="application/json"]')?.textContent;
    if (!json) continue;
    element.dataset["live"] = "";
    const host = document.createElement("div");
    element.replaceChildren(host);
    mountPlayer(host, { playback: JSON.parse(json) as Playback });
  }
}
