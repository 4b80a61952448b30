import { expect, test } from "vitest";
import { findSpoilers, visibleText, type OutlinedCell } from "../../../src/lab/shared/spoilers.ts";

const text = (source = "It is chosen."): OutlinedCell => ({ role: "text", source, isOpen: false });
const code = (): OutlinedCell => ({ role: "code", source: "# not a heading", isOpen: false });
const folded = (): OutlinedCell => ({ ...code(), role: "folded code" });
const question = (): OutlinedCell => ({ role: "question", source: "Who wins?", isOpen: true });
const game = (): OutlinedCell => ({ ...code(), role: "game", isOpen: true });
const done = (cell: OutlinedCell): OutlinedCell => ({ ...cell, isOpen: false, isReached: true });

test.each<[string, readonly OutlinedCell[], string]>([
  [
    "a question hides its result up to the next section",
    [question(), code(), text(), code(), text("### It is chosen"), code(), text("## Next")],
    "- outputs all all all all -",
  ],
  ["an answered question hides nothing", [done(question()), code(), text()], "- - -"],
  ["folded code without its figure would be an empty label", [question(), folded(), text()], "- all all"],
  ["a game hides the code after it too", [game(), code(), text(), text("## Next")], "- all all -"],
  [
    "text above a heading in the same cell is hidden",
    [game(), text("Kurla wins.\n\n## Next"), code()],
    "- lead -",
  ],
  ["a comment in fenced code is not a heading", [game(), text("```sh\n# run it\n```"), text()], "- all all"],
  ["code below the explanation is part of it", [question(), text("### Why"), code()], "- all all"],
  ["a link to a subheading leads past the question", [question(), text(), done(text("### Why"))], "- all -"],
  ["but not past a poll", [{ ...question(), isHeld: true }, text(), done(text("### Why"))], "- all all"],
  ["a new section never belongs to the question", [question(), text("## Next"), code(), text()], "- - - -"],
  [
    "an author can extend the hidden part into the next section",
    [game(), { ...text("## Again\n\nKurla wins."), isSpoiler: true }, code(), text("## Next")],
    "- body all -",
  ],
  ["a later game waits for the earlier one", [game(), text(), game(), text()], "- all all all"],
  ["and hides its own explanation afterwards", [done(game()), text(), game(), text()], "- - - all"],
  [
    "a question answered out of order keeps its result",
    [game(), text(), done(question()), code(), text()],
    "- all - - -",
  ],
  [
    "consecutive questions share a result",
    [question(), done(question()), question(), code()],
    "- - - outputs",
  ],
])("findSpoilers: %s", (_, cells, hidden) => {
  const spoilers = findSpoilers(cells);
  expect(cells.map((cell) => spoilers.get(cell)?.part ?? "-").join(" ")).toBe(hidden);
});

test("visibleText keeps the heading of a section in a partly hidden cell", () => {
  const markdown = "Kurla wins.\n\n```sh\n# run\n```\n\n## Next\n\nMore.\n\n### Last";
  expect(visibleText(markdown, "lead")).toBe("## Next\n\nMore.\n\n### Last");
  expect(visibleText(markdown, "body")).toBe("## Next");
});
