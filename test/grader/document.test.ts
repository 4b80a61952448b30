import { expect, it } from "vitest";
import {
  heading,
  list,
  paragraph,
  table,
  toHtml,
  toMarkdown,
  toText,
  type Document,
} from "../../src/grader/reports/document.ts";

const rude = "<b>|*";
const document: Document = {
  title: rude,
  blocks: [
    ...heading(rude),
    ...paragraph(rude),
    ...list([rude]),
    ...table(
      [rude, "points"],
      [
        [
          { text: rude, link: `">${rude}` },
          { text: "1", tooltip: `">${rude}` },
        ],
      ],
      "points",
    ),
    ...[paragraph(null), list([]), table(["empty"], [])].flat(),
    { kind: "code", text: () => "a\n b", html: () => "<pre>a</pre>" },
  ],
};

it("toMarkdown, toText and toHtml render strings literally and omit empty blocks", () => {
  const safe = String.raw`\<b\>\|\*`;
  const rows = `| ${safe} | points |\n| --- | --- |\n| ${safe} | 1 |`;
  expect(toMarkdown(document)).toBe(
    `# ${safe}\n\n## ${safe}\n\n${safe}\n\n- ${safe}\n\n${rows}\n\n    a\n     b\n`,
  );
  expect(toText(document)).toBe(
    `\uFEFF${rude}\n${rude}\n-----\n\n${rude}\n\n- ${rude}\n\n${rude}: 1\n\na\n b\n`,
  );
  expect(toHtml(document)).toContain("</table></div><pre>a</pre>");
  expect(toHtml(document)).not.toMatch(/<b>|""|empty/);
});
