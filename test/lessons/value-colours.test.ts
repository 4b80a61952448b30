import { expect, test } from "vitest";
import type { Playback } from "../../src/figures/playback/data.ts";
import { colourOf } from "../../src/figures/space-time/step-layout.ts";
import { drawGlyph } from "../../src/figures/stage/glyphs.ts";
import { gameType, labBundleType } from "../../src/kernel/ipynb/lesson.ts";
import { written } from "./lessons.ts";

/** The stored figures of all lessons: the HTML of a diagram or a player, or the data of a game. */
const figures = written.flatMap(({ slug, notebook }) =>
  notebook.cells.flatMap((cell) =>
    (cell.cell_type === "code" ? cell.outputs : []).flatMap((output) => {
      if (!("data" in output)) return [];
      const bundle = output.data[labBundleType] as Readonly<Record<string, string>> | undefined;
      const source = (output.data[gameType] as string | undefined) ?? bundle?.["text/html"] ?? "";
      return /\b(?:drains|pumps)\b/.test(source) ? { name: `${slug}, ${cell.id}`, source } : [];
    }),
  ),
);

const players = figures.flatMap(({ name, source }) => {
  const json = source.startsWith("{") ? source : /"paxoslab-player"><script[^>]*>([^<]*)/.exec(source)?.[1];
  return json === undefined ? [] : { name, playback: JSON.parse(json) as Playback };
});

/** Without the chambers, whose coloured words are counts. */
const diagrams = figures.filter(
  ({ source }) => source.startsWith("<svg") && !source.includes("A chamber of"),
);

type Use = readonly [what: string, colour: number];

function expectOwnColours(name: string, uses: readonly Use[]): void {
  for (const [what, colour] of uses) {
    const own = ["drains", "pumps"].indexOf(what.replace(/^(?:the|prepared) /, ""));
    if (own === -1) expect.soft(colour, `${name}: ${what}`).toBeGreaterThan(1);
    else expect.soft(colour, `${name}: ${what}`).toBe(own);
  }
}

test("every player gives the drains and the pumps their own colours, and each value another", () => {
  expect(players.map(({ playback }) => playback.values)).toContainEqual(["pumps", "drains"]);
  for (const { name, playback } of players) {
    const { values } = playback;
    const onStage = values.map((token): Use => {
      const { svg } = drawGlyph({ token }, playback);
      return [token, Number(/hue(\d)/.exec(svg)![1])];
    });
    expectOwnColours(name, onStage);
    expect(new Set(onStage.map(([, colour]) => colour)).size, name).toBe(values.length);
    expect(
      values.map((text, value) => colourOf({ text, value }, values)),
      name,
    ).toEqual(onStage.map(([, colour]) => `value-${colour}`));
  }
});

test.each([
  ["a vote sheet", /class="(?:cast|sent|offer) hue(?<colour>\d)".*?>(?<what>[^<>]+)<\/text>/g],
  ["a space-time diagram", /class="m value(?<colour>\d)(?:(?!<title).)*?>\S+ (?<what>[^<>]+)<\/text>/g],
])("%s gives the drains and the pumps their own colours", (_, pattern) => {
  const usesIn = (source: string): readonly Use[] =>
    [...source.matchAll(pattern)].map(({ groups }) => [groups!["what"]!, Number(groups!["colour"])]);
  expect(diagrams.flatMap(({ source }) => usesIn(source))).toContainEqual(["pumps", 1]);
  for (const { name, source } of diagrams) expectOwnColours(name, usesIn(source));
});

test("no phase has its usual colour beside the drains or the pumps", () => {
  const withPhases = diagrams.filter(({ source }) => /class="m phase[12]/.test(source));
  expect(withPhases).not.toHaveLength(0);
  const unchanged = withPhases.filter(({ source }) => !source.includes('<g class="pinned">'));
  expect(unchanged.map(({ name }) => name)).toEqual([]);
});
