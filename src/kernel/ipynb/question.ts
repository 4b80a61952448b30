import MarkdownIt from "markdown-it";

/** A multiple-choice question from a Markdown cell. All strings are Markdown. */
export interface Question {
  readonly text: string;
  readonly choices: readonly string[];
  /** The index of the correct choice. */
  readonly right: number;
  readonly explanation: string;
  /** For each choice, why it is wrong; null for the correct one. */
  readonly reasons?: readonly (string | null)[];
}

/**
 * Parses a question. It consists of one or more paragraphs, a list of two to five choices, and an explanation inside
 * `<details><summary>Answer</summary>`, all separated by blank lines. The explanation may end with the line `Why not
 * the others:` and a list with one reason per wrong choice.
 *
 * @param right the index of the correct choice, from the cell's metadata.
 * @returns null if the source does not have this form.
 */
export function readQuestion(source: string, right: number): Question | null {
  const { prompt, explanation } = parts.exec(source)?.groups ?? {};
  if (prompt === undefined || explanation === undefined) return null;
  const tokens = markdown.parse(prompt, {});
  const start = tokens.findIndex(({ type }) => type === "bullet_list_open");
  const [text, list] = [tokens.slice(0, start), tokens.slice(start + 1, -1)];
  if (start < 1 || !consistsOf(text, paragraph)) return null;
  if (tokens.at(-1)?.type !== "bullet_list_close" || !consistsOf(list, item)) return null;
  const choices = inlineTexts(list);
  const hasValidChoices =
    choices.length >= 2 && choices.length <= 5 && new Set(choices).size === choices.length;
  if (!hasValidChoices || choices[right] === undefined) return null;
  const question = {
    text: prompt.split("\n").slice(0, tokens[start]?.map?.[0]).join("\n").trim(),
    choices,
    right,
  };
  const [why = "", whyNot = ""] = explanation.split(reasonsHeading);
  const reasons: (string | null)[] = inlineTexts(markdown.parse(whyNot, {}));
  if (reasons.length !== choices.length - 1) return { ...question, explanation };
  return { ...question, explanation: why.trim(), reasons: reasons.toSpliced(right, 0, null) };
}

const reasonsHeading = /^Why not the others:\s*$/m;

const inlineTexts = (tokens: readonly { readonly type: string; readonly content: string }[]): string[] =>
  tokens.filter(({ type }) => type === "inline").map(({ content }) => content);

/** The question and its choices, without the explanation. */
export const withoutAnswer = (source: string): string => parts.exec(source)?.groups?.["prompt"] ?? source;

const parts =
  /^(?<prompt>[^]+?)\n\s*\n<details>\s*<summary>Answer<\/summary>[ \t]*\n\s*\n(?<explanation>[^]+?)\n\s*\n<\/details>\s*$/;

const markdown = new MarkdownIt({ html: true });

const paragraph = ["paragraph_open", "inline", "paragraph_close"];
const item = ["list_item_open", ...paragraph, "list_item_close"];

/** Whether the token types consist entirely of repetitions of the sequence `types`. */
const consistsOf = (tokens: readonly { readonly type: string }[], types: readonly string[]): boolean =>
  tokens.length % types.length === 0 &&
  tokens.every(({ type }, index) => type === types[index % types.length]);
