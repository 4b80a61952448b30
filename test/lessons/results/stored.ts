import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { textDigest } from "../../../src/platform/files/index.ts";
import type { Cell, CodeCell, MimeBundle, Notebook, Output } from "../../../src/kernel/ipynb/index.ts";
import type { Playback } from "../../../src/figures/playback/data.ts";
import { gameType, labBundleType } from "../../../src/kernel/ipynb/lesson.ts";
import { overwriteLines } from "../../../src/kernel/ipynb/terminal-lines.ts";
import { joinStreams } from "../../support/streams.ts";

/**
 * A lesson with the results of a run, as the repository keeps them: whoever reads the file sees them, and a run that has
 * changed shows in a diff. Figures are there as text, and with the digest of what is drawn; their pictures are missing.
 */
export function withResults(lesson: Notebook, executed: Notebook): Notebook {
  const ran = new Map(executed.cells.map((cell) => [cell.id, cell]));
  const cells = lesson.cells.map((cell): Cell => {
    if (cell.cell_type !== "code") return cell;
    const { outputs } = ran.get(cell.id) as CodeCell;
    return {
      ...cell,
      execution_count: null,
      outputs: isPersonal(cell) ? [] : joinStreams(outputs.flatMap(stored)),
    };
  });
  const settings = lesson.metadata["paxoslab"] as object | undefined;
  const metadata = { ...lesson.metadata, paxoslab: { ...settings, resultsAfterRun: true } };
  return { ...lesson, metadata, cells };
}

/** It judges what the learner has written, or measures time on this machine. */
const isPersonal = ({ source }: Cell): boolean =>
  /"paxoslab\/study"|\bstudy\.|\bawait check\(|\bperformance\.now\b/.test(source);

function stored(output: Output): readonly Output[] {
  if (output.output_type === "stream") return [{ ...output, text: overwriteLines(output.text) }];
  if (!("data" in output)) return [output];
  const drawing = drawingOf(output);
  const { "text/plain": text = "", "text/markdown": markdown } = output.data;
  const html = withoutBundles(output.data["text/html"]) ?? "";
  const hasGame = drawing?.kind === "player" && isGame(drawing);
  // How long the checker searched, and how far until it found something, differs from run to run. Pictures show what nodes know.
  const summary = String(text)
    .split(/\n\n(?:At the end|Bounds)\b/, 1)[0]!
    .replaceAll(/\n[ │]+↳ .*/g, "");
  // Hosting pages use no scripts and styles of notebooks.
  const isPlainHtml = drawing === null && html !== "" && !/<(?:script|style)/.test(html);
  const bundle = hasGame ? {} : labBundle(output.data, drawing, isPlainHtml);
  const data = {
    "text/plain": hasGame ? `${summary}\n\n${gameCaption}` : summary,
    ...(markdown !== undefined && { "text/markdown": markdown }),
    ...(hasGame && { [gameType]: drawing.source }),
    ...(isPlainHtml && { "text/html": html }),
    ...(Object.keys(bundle).length > 0 && { [labBundleType]: bundle }),
  };
  if (Object.values(data).every((form) => form === "")) return [];
  const metadata = drawing === null ? {} : { paxoslab: { drawing: digestOf(drawing) } };
  return [{ output_type: "display_data", data, metadata }];
}

/**
 * What the lab needs to render an output as if its cell had just run. It has its own copies of Plotly, the player and the
 * diagrams' styles, so those are left out.
 */
function labBundle(data: MimeBundle, drawing: Drawing | null, isPlainHtml: boolean): MimeBundle {
  const custom = Object.fromEntries(
    Object.entries(data).filter(([type]) => type.startsWith("application/vnd.")),
  );
  const html = withoutBundles(data["text/html"]);
  if (drawing?.kind === "diagram")
    return { ...custom, "text/html": drawing.source.replace(/<style>.*?<\/style>/s, "") };
  if (drawing?.kind === "chart" || html === undefined || isPlainHtml) return custom;
  return { ...custom, "text/html": html };
}

/** The scripts of players and levels would make a lesson too large for GitHub, so only a cell that is run gets them. */
const withoutBundles = (html: unknown): string | undefined =>
  (html as string | undefined)?.replaceAll(/<script data-player>.*?<\/script>/gs, "");

/** A game's picture has buttons that do nothing, so both the picture and its text carry this caption. */
export const gameCaption = "This is only a picture of the game. Run the cell to play it.";

/** Whether the learner has something to decide in this run. */
export const isGame = ({ source }: Drawing): boolean =>
  (JSON.parse(source) as Playback).situations.some(({ question }) => question !== undefined);

/** A figure, to be drawn in a browser. */
export interface Drawing {
  readonly kind: "chart" | "diagram" | "player";
  /** The data of the chart or the player as JSON, or the SVG. */
  readonly source: string;
}

/** All figures of an executed lesson. */
export function drawingsIn({ cells }: Notebook): readonly Drawing[] {
  const outputs = cells.flatMap((cell) => (cell.cell_type === "code" ? cell.outputs : []));
  return outputs.map(drawingOf).filter((drawing) => drawing !== null);
}

function drawingOf(output: Output): Drawing | null {
  if (!("data" in output)) return null;
  const chart = output.data["application/vnd.plotly.v1+json"];
  if (chart !== undefined) return { kind: "chart", source: JSON.stringify(chart) };
  const html = (output.data["text/html"] as string | undefined) ?? "";
  const [, playback] =
    /<div class="paxoslab-player"><script type="application\/json">([^<]*)<\/script>/.exec(html) ?? [];
  if (playback !== undefined) return { kind: "player", source: playback };
  if (output.data["application/vnd.paxoslab.diagram+json"] === undefined) return null;
  const [source] = /<svg[^]*<\/svg>/.exec(html) ?? [];
  return source === undefined ? null : { kind: "diagram", source };
}

/** The digest of the code and the styles that draw a player: a player's data do not say how it looks. */
export const playerLook = ((): string => {
  const folder = join(import.meta.dirname, "../../../src");
  const patterns = [
    "lab/client/player/*.{ts,tsx,css}",
    "lab/client/stage/stage.{tsx,css}",
    "figures/hues.ts",
    "figures/stage/*.ts",
    "figures/space-time/{by-steps,svg}.ts",
  ];
  const files = patterns
    .flatMap((pattern) => globSync(pattern, { cwd: folder }).toSorted())
    .filter((file) => !file.endsWith("vite.config.ts"));
  const texts = files.map((file) => readFileSync(join(folder, file), "utf8"));
  // Neither comments nor the ends of lines show in a picture.
  return textDigest(
    [...texts, gameCaption].join("").replaceAll(/\/\*[^]*?\*\/|^[ \t]*\/\/.*|\s/gm, ""),
  ).slice(0, 4);
})();

/** Names a picture. If it changes, `npm run lessons` draws the picture again. */
export const digestOf = ({ kind, source }: Drawing): string =>
  textDigest(source).slice(0, 8) + (kind === "player" ? `-${playerLook}` : "");

/** A figure as a file stores it: PNG in Base64, and its size in pixels of CSS. */
export interface Picture {
  readonly png: string;
  readonly size: { readonly width: number; readonly height: number };
}

const png = "image/png";

/** The pictures in a lesson, by the digest of what they show. */
export function picturesIn({ cells }: Notebook): ReadonlyMap<string, Picture> {
  const outputs = cells.flatMap((cell) => (cell.cell_type === "code" ? cell.outputs : []));
  return new Map(
    outputs.flatMap((output) => {
      const shown = drawingShownIn(output);
      if (shown === undefined || !("data" in output) || output.data[png] === undefined) return [];
      return [[shown, { png: output.data[png] as string, size: output.metadata[png] as Picture["size"] }]];
    }),
  );
}

export function withPictures(lesson: Notebook, pictures: ReadonlyMap<string, Picture>): Notebook {
  const cells = lesson.cells.map((cell): Cell => {
    if (cell.cell_type !== "code") return cell;
    const outputs = cell.outputs.map((output): Output => {
      const found = pictures.get(drawingShownIn(output) ?? "");
      if (found === undefined || !("data" in output)) return output;
      const data = { ...output.data, [png]: found.png };
      return { ...output, data, metadata: { ...output.metadata, [png]: found.size } };
    });
    return { ...cell, outputs };
  });
  return { ...lesson, cells };
}

/** The digest of the figure that a stored result shows; undefined if it shows none. */
export const drawingShownIn = (output: Output): string | undefined =>
  "metadata" in output
    ? (output.metadata["paxoslab"] as { readonly drawing?: string } | undefined)?.drawing
    : undefined;
