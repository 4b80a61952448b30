import { history, undo } from "@codemirror/commands";
import type { EditorState } from "@codemirror/state";
import { signal } from "@preact/signals";
import { beforeEach, expect, test, vi } from "vitest";
import { EditorStateStore } from "../../../src/lab/client/editor/state-store.ts";
import { openBrowserStorage } from "./browser-storage.ts";

beforeEach(() => {
  openBrowserStorage();
  vi.stubGlobal("addEventListener", () => undefined);
  vi.stubGlobal("removeEventListener", () => undefined);
});

/** Writes over the text of a cell, and leaves the page. */
function overwrite(text: string, ruined: string): void {
  const states = new EditorStateStore(signal(text), "00/votes");
  const { state } = states.begin(history()).update({ changes: { from: 0, to: text.length, insert: ruined } });
  states.changed(state);
  states.leave(state);
}

/** What Ctrl+Z makes of the text when the page is opened again. */
function undone(text: string, place: string): string {
  let state: EditorState = new EditorStateStore(signal(text), place).begin(history());
  undo({ state, dispatch: (transaction) => (state = transaction.state) });
  return state.doc.toString();
}

test("EditorStateStore restores a cell's undo history in a later session", () => {
  overwrite("const votes = 114;", "oops");
  expect(undone("oops", "00/votes")).toBe("const votes = 114;");
  expect(undone("oops", "00/others")).toBe("oops");
});

test("EditorStateStore discards the undo history if the text changed elsewhere", () => {
  overwrite("const votes = 114;", "oops");
  expect(undone("from another device", "00/votes")).toBe("from another device");
});

test("EditorStateStore does not store a very large undo history", () => {
  overwrite("x".repeat(200_000), "oops");
  expect(undone("oops", "00/votes")).toBe("oops");
});
