import { execSync } from "node:child_process";
import { expect, it } from "vitest";
import {
  escapeHtml,
  escapeMarkdown,
  escapeRegExp,
  escapeXml,
  formatCount,
  formatList,
  pluralise,
  shellArgument,
  truncate,
  truncateToFit,
} from "../../src/text/index.ts";
import { needsPosix } from "../support/needs.ts";

it("formatList joins items without an Oxford comma", () => {
  const lists = [[], ["a"], ["a", "b"], ["a", "b", "c"]];
  expect(lists.map((list) => formatList(list))).toEqual(["", "a", "a and b", "a, b and c"]);
  expect(formatList(["a", "b", "c"], "or")).toBe("a, b or c");
});

it("formatCount and pluralise use the singular only for 1", () => {
  expect([0, 1, 1.5, 1200].map((count) => formatCount(count, "node"))).toEqual([
    "0 nodes",
    "1 node",
    "1.5 nodes",
    "1,200 nodes",
  ]);
  expect([1, 2].map((count) => pluralise(count, "is", "are"))).toEqual(["is", "are"]);
});

it("escapeHtml, escapeXml and escapeMarkdown escape special characters", () => {
  expect(escapeHtml(`<a b="c">&'`)).toBe("&lt;a b=&quot;c&quot;&gt;&amp;&#39;");
  expect(escapeXml(`<a b="c">&'`)).toBe("&#60;a b=&#34;c&#34;&#62;&#38;&#39;");
  expect(escapeMarkdown("a|*b*_[c]")).toBe(String.raw`a\|\*b\*\_\[c\]`);
});

it("escapeRegExp makes a string match literally", () => {
  const text = String.raw`^a.b*(c)[d]{1}|e+?\$-/`;
  expect(new RegExp(`^${escapeRegExp(text)}$`, "u").test(text)).toBe(true);
  expect(new RegExp(escapeRegExp("a.c")).test("abc")).toBe(false);
});

it.each(["work/kv-server.ts", "Zoë's course [2] (1)/*.ts", "it's $5", 'a "b" `c`!'])(
  "shellArgument passes %s through a shell unchanged",
  needsPosix,
  (path) => {
    expect(execSync(`printf '<%s>' ${shellArgument(path)}`, { encoding: "utf8" })).toBe(`<${path}>`);
  },
);

it("`truncate` adds the ellipsis to the length, and `truncateToFit` counts it in the width", () => {
  expect([truncate("abcd", 4), truncateToFit("abcd", 4)]).toEqual(["abcd", "abcd"]);
  expect([truncate("abcde", 4), truncateToFit("abcde", 4)]).toEqual(["abcd…", "abc…"]);
  expect(truncate("abcde", 4, " …")).toBe("abcd …");
});
