import { expect, test } from "vitest";
import { KeySequence, nameOf } from "../../../src/lab/client/lesson/keys.ts";

const none = { code: "", ctrlKey: false, metaKey: false, altKey: false, shiftKey: false };

test.each([
  ["a", { key: "a" }],
  ["a, with Caps Lock", { key: "A" }, "a"],
  ["M", { key: "M", shiftKey: true }],
  ["?", { key: "?", shiftKey: true }],
  ["Shift-Enter", { key: "Enter", shiftKey: true }],
  ["Ctrl-s", { key: "s", ctrlKey: true }],
  ["⌘S of a Mac", { key: "s", metaKey: true }, "Ctrl-s"],
  ["⌥I of a Mac, which writes an accent", { key: "Dead", code: "KeyI", altKey: true }, "Alt-i"],
  ["⌘. of a Mac", { key: ".", code: "Period", metaKey: true }, "Ctrl-."],
  ["⌘. with Russian letters", { key: "ю", code: "Period", metaKey: true }, "Ctrl-."],
  ["a key with Marathi letters", { key: "ि", code: "KeyF" }, "f"],
  ["Ctrl-_", { key: "_", ctrlKey: true, shiftKey: true }],
])("nameOf recognises the key press %s", (title, press, name = title) => {
  expect(nameOf({ ...none, ...press })).toBe(name);
});

test("KeySequence matches a two-key shortcut only within its timeout", () => {
  const row = new KeySequence();
  const find = (keys: string): string | undefined => ["d d", "j"].find((each) => each === keys);
  expect(row.press("d", 0, find)).toBeUndefined();
  expect(row.press("d", 300, find)).toBe("d d");
  expect(row.press("d", 400, find)).toBeUndefined();
  expect(row.press("d", 2_000, find)).toBeUndefined();
  expect(row.press("j", 2_100, find)).toBe("j");
  expect(row.press("d", 2_200, find)).toBeUndefined();
});
