import { expect, test } from "vitest";
import { commandOf } from "../../../../src/lab/client/deck/keys.ts";

const commandFor = (key: string, shiftKey = false, localName = "body") =>
  commandOf({ key, shiftKey, composedPath: () => [{ localName }] } as unknown as KeyboardEvent);

test.each(["b", "B", "."])("%s blanks the screen, with or without Caps Lock", (key) => {
  expect(commandFor(key)).toEqual({ kind: "blank" });
});

test.each([
  ["и", "KeyB"],
  [":", "Period"],
])("a clicker's blank key works on a layout where it gives %s", (key, code) => {
  expect(commandOf({ key, code, composedPath: () => [{}] } as unknown as KeyboardEvent)).toEqual({
    kind: "blank",
  });
});

test.each(["b", "B", "n", "N"])("Shift and %s chooses that letter", (key) => {
  expect(commandFor(key, true)).toEqual({ kind: "choose", key: key.toUpperCase() });
});

test("a letter without Shift chooses nothing", () => {
  expect(["a", "A", "n", "N"].map((key) => commandFor(key)?.kind)).toEqual([
    undefined,
    undefined,
    "notes",
    "notes",
  ]);
});

test("a digit opens a round, also on a keyboard that needs Shift for it", () => {
  for (const shift of [false, true]) expect(commandFor("4", shift)).toEqual({ kind: "choose", key: "4" });
});

test("Shift-Space goes back, and Home and End jump unless a field has the focus", () => {
  expect(commandFor(" ", true)).toEqual({ kind: "press", by: -1 });
  expect(commandFor("Home")).toEqual({ kind: "jump", to: "first" });
  expect(commandFor("End")).toEqual({ kind: "jump", to: "last" });
  expect(commandFor("End", false, "input")).toBeNull();
});
