import type { Playback } from "./data.ts";
import { installedText } from "../mime.ts";
import { escapeXml } from "../../../text/index.ts";

/**
 * Renders the player as self-contained HTML, which falls back to a list of steps if scripts are disabled. The lab
 * extracts the embedded JSON and uses its own copy of the player instead of the script.
 */
export function playbackHtml(playback: Playback): string {
  // A script element ends at the first "</script", even inside a string.
  const json = JSON.stringify(playback).replaceAll("<", "\\u003c");
  const { title, steps, ending, note } = told(playback);
  const items = steps.map((text) => `<li>${escapeXml(text)}</li>`);
  return (
    `<div class="paxoslab-player"><script type="application/json">${json}</script>` +
    `<div class="plain"><p><strong>${escapeXml(title)}</strong></p><ol class="story">${items.join("")}</ol>` +
    [ending, note].map((text) => (text === undefined ? "" : `<p>${escapeXml(text)}</p>`)).join("") +
    `</div>${playerScript()}</div>`
  );
}

/** The run as text, for hosts without HTML. */
export function playbackText(playback: Playback): string {
  const { title, steps, ending } = told(playback);
  const width = `${steps.length}`.length;
  const lines = steps.map((text, place) => `${`${place + 1}`.padStart(width)}. ${text}`);
  return [title, "", ...lines, ...(ending === undefined ? [] : ["", ending])].join("\n");
}

interface Told {
  readonly title: string;
  readonly steps: readonly string[];
  readonly ending?: string | undefined;
  readonly note?: string | undefined;
}

/**
 * Narrates the default run. If the run reaches a question, it narrates only what the learner's node has observed so
 * far.
 */
function told({ title, note, situations }: Playback): Told {
  const steps: string[] = [];
  let at = situations[0];
  while (at?.question === undefined && at?.moves[0] !== undefined && steps.length < 400) {
    const { text, loss, to } = at.moves[0];
    steps.push(loss === undefined ? text : `${text} ${loss}`);
    at = situations[to];
  }
  if (at?.seen !== undefined) return { ...told(at.seen), ending: at.question };
  return { title, steps, ending: at?.question ?? at?.ending?.text, note };
}

/** The standalone player bundle. It is omitted when this code runs in a browser, where the lab supplies the player. */
function playerScript(): string {
  const text = installedText("paxoslab/package.json", "../dist/programs/lab/player/player.js");
  return text === null ? "" : `<script data-player>${text.replaceAll("</script", "<\\/script")}</script>`;
}
