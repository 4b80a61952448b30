import { vi } from "vitest";

/** Gives a test a window and a document on which it can dispatch events. */
export function openPageEvents() {
  const page = { window: new EventTarget(), document: new EventTarget() };
  vi.stubGlobal("addEventListener", page.window.addEventListener.bind(page.window));
  vi.stubGlobal("removeEventListener", page.window.removeEventListener.bind(page.window));
  vi.stubGlobal("document", page.document);
  return page;
}
