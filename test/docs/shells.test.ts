/** The commands that we show must mean the same in sh, PowerShell and cmd.exe. */
import { globSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { root } from "../../dev/places.ts";
import { textOf } from "./guide.ts";

/** Each pattern applies to what remains of a command without its comment and its double-quoted strings. */
const hazards: Readonly<Record<string, RegExp>> = {
  "PowerShell splits a list at its commas": /\S,\S/,
  "cmd.exe does not know single quotes": /(?:^|[ =])'/,
  "PowerShell or zsh interprets brackets": /[[\]{}()]/,
  "PowerShell takes this for a variable": /(?:^| )(?:\$|@\w+(?: |$))/,
  "PowerShell 5.1 has no && or ||, and cmd.exe no semicolon": /&&|\|\||;/,
  "PowerShell drops the --, so that the wrong program gets the options": /(?:^| )-- (?:.* )?-| -\S.* -- /,
  "only a POSIX shell sets a variable in this way": /^\w+=\S* /,
};

function hazardsOf(command: string): readonly string[] {
  const bare = command.replaceAll(/"[^"]*"/g, "string").replace(/ +#.*/, "");
  return Object.keys(hazards).filter((reason) => hazards[reason]!.test(bare));
}

/** The commands and options in a page's code spans and shell blocks. */
function commandsIn(markdown: string): readonly string[] {
  const blocks = markdown.matchAll(/^ *```(?:sh|console)\n([^]*?)^ *```/gm);
  const lines = [...blocks].flatMap(([, block]) =>
    block!.split("\n").map((line) => line.replace(/^ *(?:\$ )?/, "")),
  );
  const spans = Array.from(
    markdown.replaceAll(/```[^]*?```/g, "").matchAll(/`([^`\n]+)`/g),
    ([, span]) => span!,
  );
  return [...lines, ...spans].filter((code) =>
    /^(?:\w+=\S* )*(?:(?:npx|npm|paxoslab|jupyter) |node \S+\.[jt]s|--)/.test(code),
  );
}

/** In a message or a help text, a command has no clear end, so this finds only an option with a suspicious value. */
const optionsIn = (source: string): readonly string[] =>
  source.match(
    /(?<=[ `])(?:--?[a-z][a-z-]* (?:['@]\w|[\w=]+,\w|[\w=]*\$\{[\w.]*join\(","\))|-- --?[a-z]).*/g,
  ) ?? [];

function markdownOf(file: string): string {
  if (file.endsWith(".md")) return textOf(file);
  const { cells } = JSON.parse(textOf(file)) as { cells: { cell_type: string; source: string | string[] }[] };
  return cells.flatMap((cell) => (cell.cell_type === "markdown" ? [cell.source, "\n"].flat() : [])).join("");
}

const filesLike = (...patterns: readonly string[]): readonly string[] => globSync(patterns, { cwd: root });

describe("the examples work in every shell", () => {
  it("in the manual, the lessons and the exercises", () => {
    const pages = filesLike(
      "README.md",
      "{docs,notebooks,exercises,bench,src,test}/**/*.{md,ipynb}",
      "packages/*/*.md",
    );
    const commands = pages.flatMap((page) =>
      commandsIn(markdownOf(page)).map((command) => ({ page, command })),
    );
    expect(commands.length).toBeGreaterThan(500);
    const found = commands.flatMap(({ page, command }) =>
      hazardsOf(command).map((why) => `${page}: ${command}: ${why}`),
    );
    expect(found).toEqual([]);
  });

  it("in help texts and messages", () => {
    const found = filesLike("src/**/*.{ts,tsx}").flatMap((file) =>
      optionsIn(textOf(file)).map((text) => `${file}: ${text}`),
    );
    expect(found).toEqual([]);
  });
});

it.each([
  ["npx paxoslab cluster run --nemesis kill,cut", 'npx paxoslab cluster run --nemesis "kill,cut"'],
  ["paxoslab exam --title 'CS 425'", 'paxoslab exam --title "CS 425"'],
  ["paxoslab run a.ipynb -p n=[3]", 'paxoslab run a.ipynb -p "n=[3]"'],
  ["paxoslab exam --seed @home", 'paxoslab exam --seed "@home"'],
  ["npm start -- --port 9000", 'npm start "--" --port 9000'],
  ["npm ci && npm start", "npm ci   # and then; npm start"],
  ["CI=true npm test", "npm test -- test/docs"],
])("the check rejects %s, and accepts %s", (wrong, correct) => {
  expect(commandsIn(`Run \`${wrong}\`.`).flatMap(hazardsOf)).toHaveLength(1);
  expect(hazardsOf(correct)).toEqual([]);
});
