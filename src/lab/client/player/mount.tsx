import { render } from "preact";
import { style as figureStyle, type Playback } from "../../../figures/index.ts";
import { sheetStyle } from "../../../figures/sheet/index.ts";
import { Player, type PlayerProps } from "./player.tsx";
import inspectorCss from "./inspector.css?inline";
import listingCss from "./listing.css?inline";
import { Strikes } from "./strikes.tsx";
import { playerStyle } from "./style.ts";

/** Renders the player in a shadow root, which isolates it from the styles of the surrounding page. */
export function mountPlayer(host: HTMLElement, props: PlayerProps): void {
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  if (root.childNodes.length === 0) {
    const style = document.createElement("style");
    style.textContent = playerStyle + inspectorCss + figureStyle + sheetStyle + listingCss;
    root.append(style, document.createElement("div"));
  }
  const container = root.lastElementChild!;
  // Unmount first, so that a different run does not inherit the position.
  if (shown.get(host) !== props.playback) render(null, container);
  shown.set(host, props.playback);
  const { strikes } = props.playback;
  render(strikes ? <Strikes {...props.playback} strikes={strikes} /> : <Player {...props} />, container);
}

/** Focuses the player and advances it by one step, as the right arrow key would. */
export function stepForward(host: HTMLElement): void {
  const turn = host.shadowRoot?.querySelector<HTMLElement>(".turn");
  turn?.focus({ preventScroll: true });
  turn?.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", bubbles: true }));
}

/**
 * Strikes the line with this letter, as its button would. Without a letter, it focuses the button of the line that is struck.
 *
 * @returns whether the player has such a button.
 */
export function strikeLine(host: HTMLElement, letter: string | null): boolean {
  const which = letter === null ? '[aria-pressed="true"]' : `[value="${CSS.escape(letter)}"]`;
  const button = host.shadowRoot?.querySelector<HTMLElement>(`.letters ${which}`);
  if (!button) return false;
  host.scrollIntoView();
  if (letter === null) button.focus();
  else button.click();
  return true;
}

const shown = new WeakMap<HTMLElement, Playback>();

/** Replaces the static list of steps with a live player in every output that does not have one yet. */
export function mountAll(scope: ParentNode): void {
  for (const element of scope.querySelectorAll<HTMLElement>(".paxoslab-player:not([data-live])")) {
    const json = element.querySelector('script[type="application/json"]')?.textContent;
    if (!json) continue;
    element.dataset["live"] = "";
    const host = document.createElement("div");
    element.replaceChildren(host);
    mountPlayer(host, {
      playback: JSON.parse(json) as Playback,
      isUnfolded: element.closest("[data-unfolded]") !== null,
    });
  }
}
