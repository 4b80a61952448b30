import { playbackHtml } from "../../../figures/playback/html.ts";
import { type ExplorerData, explorerPlayback } from "../../../figures/explorer.ts";
import { type Session, sessionKey } from "../../../figures/mime.ts";

/**
 * Renders the explorer as self-contained HTML. It is the step-by-step player, with a choice of any enabled event at each
 * step.
 */
export const explorerHtml = (data: ExplorerData): string => playbackHtml(explorerPlayback(data));

/** The first run as text, for hosts without HTML. */
export function explorerText({ title, states, sentences, run }: ExplorerData): string {
  let state = states[0];
  const lines = run.map((choice, index) => {
    const event = state?.events?.[choice];
    state = states[event?.to ?? 0];
    return `${index + 1}. ${sentences[event?.sentence ?? 0]}`;
  });
  return [title, ...lines, "(To step through this run, open the notebook in the lab.)"].join("\n");
}

/** Makes the next Plotly figure contain the library again, for a notebook whose first output was lost. */
export function embedPlotlyAgain(): void {
  (globalThis as { [sessionKey]?: Session })[sessionKey] = { embeddedIn: null };
}
