/// <reference types="vite/client" />
import { expect, test } from "vitest";
import { withTerms } from "../../../src/lab/client/lesson/terms.ts";

test("withTerms marks the first use of each glossary term", () => {
  expect(withTerms("<p>Ballots rise. A ballot needs a quorum.</p>")).toBe(
    '<p><span class="term" tabindex="0" data-term="ballot">Ballots</span> rise. A ballot needs a <span class="term" tabindex="0" data-term="quorum">quorum</span>.</p>',
  );
});

test.each([
  "<p>A <strong>ballot</strong> is a number.</p>",
  "<p><code>ballot</code></p>",
  '<p><a href="../exercises/quorum">the quorum</a></p>',
  '<h2 id="ballots">Ballots</h2>',
  '<img alt="a > ballot" src="ballot.png">',
  "<p>They snack.</p>",
])("withTerms marks nothing in %s", (html) => {
  expect(withTerms(html)).toBe(html);
});
