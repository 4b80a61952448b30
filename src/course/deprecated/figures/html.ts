import { playbackHtml } from "../../figures/playback/html.ts";
import { type ExplorerData, explorerPlayback } from "../../figures/explorer.ts";
import { type Session, sessionKey } from "../../figures/mime.ts";

/**
 * Renders the explorer as self-contained HTML. It is the step-by-step player, with a choice of any enabled event at each
 * step.
 */
export const explorerHtml = (data: ExplorerData): string => playbackHtml(explorerPlayback(data));

/** Makes the next Plotly figure contain the library again, for a notebook whose first output was lost. */
export function embedPlotlyAgain(): void {
  (globalThis as { [sessionKey]?: Session })[sessionKey] = { embeddedIn: null };
}
