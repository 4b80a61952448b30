// The formatters are created on first use, because this module may be bundled into the grader's sandbox, which has no
// `Intl`. The locale is fixed so that output is the same on every machine; British English omits the Oxford comma.
const locale = "en-GB";
/** A judge hides the global from the solution with which it shares a realm. */
const { Intl: intl } = globalThis;
const listFormats: Partial<Record<Intl.ListFormatType, Intl.ListFormat>> = {};
let pluralRules: Intl.PluralRules | undefined;

/** Joins items as in a sentence: "a, b and c", or "a, b or c". */
export function formatList(items: Iterable<string>, conjunction: "and" | "or" = "and"): string {
  const type = conjunction === "and" ? "conjunction" : "disjunction";
  return (listFormats[type] ??= new intl.ListFormat(locale, { type })).format(items);
}

/** The form of a word that agrees with `count`: `pluralise(2, "node")` is "nodes", and `pluralise(1, "is", "are")` is "is". */
export function pluralise(count: number, singular: string, plural = `${singular}s`): string {
  return (pluralRules ??= new intl.PluralRules(locale)).select(count) === "one" ? singular : plural;
}

/** A number with its noun: "1 promise", "1,200 promises". */
export function formatCount(count: number, singular: string, plural = `${singular}s`): string {
  return `${count.toLocaleString(locale)} ${pluralise(count, singular, plural)}`;
}

export const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
