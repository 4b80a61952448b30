import { expect, test } from "vitest";
import { resolveNotebookLink, lessonUrl, lessonSlugIn } from "../../../src/lab/client/address.ts";

test.each([
  "01-bmc-meeting",
  "04-with space",
  "08-मुंबई",
  "what? #1 & 50% 'of' \"it\"",
  "Zu\u0308rich",
  "a:b",
  "%41",
])("the lesson slug %s round-trips through its URL and a notebook link", (slug) => {
  const address = lessonUrl(slug);
  expect(lessonSlugIn(new URL(address, "http://lab").pathname)).toBe(slug);
  expect(resolveNotebookLink(`${encodeURIComponent(slug)}.ipynb#goals`)).toBe(`${address}#goals`);
});

test.each([
  "https://example.org/a.ipynb",
  "//example.org/a.ipynb",
  "folder/a.ipynb",
  "a.png",
  "#a",
  "%zz.ipynb",
])("resolveNotebookLink returns null for %s", (href) => {
  expect(resolveNotebookLink(href)).toBeNull();
});

test("lessonSlugIn returns null for a path that is not a lesson's", () => {
  for (const path of ["/", "/lessons/", "/lessons/a/b", "/lessons/%zz"])
    expect(lessonSlugIn(path)).toBeNull();
});
