import { serverIn, type ProjectSlug, type Server } from "../solutions/index.ts";

export interface PlantedBug {
  readonly project: ProjectSlug;
  readonly name: string;
  /** What the bug violates. */
  readonly harm: "safety" | "progress" | "storage";
  /** The whole solution with the bug in it. */
  readonly text: string;
  readonly server: Server;
}

/** A piece of a solution's text and its replacement. Line breaks and indentation are ignored when the piece is looked up. */
type Edit = readonly [old: string, replacement: string];

/** Returns a function that plants a bug in the given correct solution. */
export const plantIn =
  (project: ProjectSlug, correct: string) =>
  (harm: PlantedBug["harm"], name: string, ...edits: readonly Edit[]): PlantedBug => {
    const text = edits.reduce((edited, [old, replacement]) => {
      const pattern = old
        .replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)
        .replaceAll(/\s+/g, String.raw`\s+`);
      const parts = edited.split(new RegExp(pattern));
      if (parts.length !== 2)
        throw new Error(`"${name}": found ${parts.length - 1} times instead of once: ${old}`);
      return parts.join(replacement);
    }, correct);
    return { project, name, harm, text, server: serverIn(text) };
  };
