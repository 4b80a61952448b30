import { lightTheme, okabeIto } from "../palette.ts";
import type { Move, Playback } from "../playback/data.ts";
import { drawSteps } from "../space-time/by-steps.ts";
import { element, round, textWidth } from "../space-time/svg.ts";
import { onPaper } from "./image.ts";

const margin = 12;

/** Draws the player's diagram as it is after these moves. */
export function drawStillRun(playback: Playback, moves: readonly Move[]): string {
  const run = { playback, moves, isAsking: false, step: moves.length, answered: undefined };
  const { names, size, parts } = drawSteps(run, 680);
  const left = 2 * margin + Math.max(0, ...playback.lanes.map((name) => textWidth(name, 13)));
  return onPaper(left + round(size.width) + margin, round(size.height), style, [
    element("g", { transform: `translate(${margin})` }, names),
    element("g", { transform: `translate(${Math.ceil(left)})` }, element("svg", size, parts)),
  ]);
}

const { blue, orange, bluishGreen, reddishPurple, skyBlue } = okabeIto;

const valueColours = [blue, orange, bluishGreen, reddishPurple, skyBlue, "#8c8c1a"]
  .map((colour, index) => `.value-${index}{color:${colour}}`)
  .join("");

/** The player's own style sheet depends on its page, so a picture has this smaller one. */
const style = `
svg{color:#59636e}rect,path{fill:none}path{stroke:currentColor;stroke-width:1.5}circle,.head,.label{fill:currentColor}
.lane{stroke:#c4cad1}.you{font-weight:700}.ground{fill:#c4cad1;opacity:.25}
.label{paint-order:stroke;stroke:#fff;stroke-width:4px}.turn{fill:none;stroke:currentColor;stroke-width:2}
.milestone{color:${bluishGreen};stroke-dasharray:4 3}.refusal,.cross,.too-late{color:${lightTheme.fault}}
${valueColours}`;
