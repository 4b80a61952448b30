/** GitHub's note boxes (`> [!NOTE]`) and footnotes (`[^1]`). */
import { alert } from "@mdit/plugin-alert";
import { footnote, type FootNoteEnv } from "@mdit/plugin-footnote";
import type { MarkdownIt, StateCore } from "markdown-it";
import { escapeHtml } from "../../text/index.ts";

/** Counts the texts that may have footnotes, so that the ids in two cells of a page differ. */
let texts = 0;

export function notesPlugin(markdown: MarkdownIt): void {
  // Inline footnotes would swallow text such as `x^[2]`.
  markdown.use(alert, { deep: true }).use(footnote).disable("footnoteInline");
  markdown.core.ruler.before("inline", "footnote_ids", ({ src, env }) => {
    if (src.includes("[^")) env["docId"] = String((texts += 1));
  });
  markdown.core.ruler.before("footnoteTail", "footnote_unused", keepUnusedFootnotes);
  const { rules } = markdown.renderer;
  rules["alert_title"] = (tokens, index) =>
    `<p><strong>${tokens[index]!.markup.replace(/^./, (initial) => initial.toUpperCase())}</strong></p>\n`;
  for (const name of ["footnote_ref", "footnote_anchor"]) {
    const render = rules[name]!;
    // The plugin adds `:1` to the number and the id of a repeated reference, but the sanitizer allows no colon in an id.
    rules[name] = (...args) =>
      render(...args)
        .replace(/:\d+\]/, "]")
        .replaceAll(":", "-");
  }
}

/** The plugin would drop a footnote that its own cell does not refer to, although another cell may. */
function keepUnusedFootnotes({ tokens, env }: StateCore): void {
  const labels: string[] = [];
  for (const token of tokens) {
    if (!token.type.startsWith("footnote_reference_")) continue;
    const isOpening = token.nesting === 1;
    if (isOpening) labels.push(String(token.meta?.["label"]));
    const label = isOpening ? labels.at(-1)! : labels.pop()!;
    if ((env as FootNoteEnv).footnotes?.refs?.[`:${label}`] !== -1) continue;
    token.type = "html_inline";
    token.content = isOpening ? `<dl><dt>[^${escapeHtml(label)}]:</dt>\n<dd>` : "</dd></dl>\n";
  }
}
