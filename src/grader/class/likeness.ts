/**
 * Computes a grade's `likeness`, a digest of its program, and `isPublished`. Scripts use them to find exact copies in a JSON
 * report. Reports from different releases can be merged, so the digest of a program must never change.
 */
import { createHash } from "node:crypto";
import type { Grade } from "./schema.ts";

/** The texts that come with an exercise. Each is empty if the course has none. */
export type ExerciseTexts = (exercise: string) => {
  readonly stub: string;
  readonly solution: string;
  /** The README, whose hints students may quote in comments. */
  readonly task?: string;
  /** Whether any release has handed out this text. */
  readonly wasHandedOut?: (text: string) => boolean;
};

/** Shorter programs can be equal by chance, so they get a digest only if they also have enough comments. */
const minTokens = 80;
const minCommentWords = 8;

export function likenessFields(
  program: string,
  { stub, solution }: ReturnType<ExerciseTexts>,
): Pick<Grade, "likeness" | "isPublished"> {
  const likeness = likenessOf(program, stub);
  if (likeness === null) return {};
  return { likeness, ...(likeness === likenessOf(solution, stub) && { isPublished: true }) };
}

/**
 * A digest that is equal for programs that differ only in comments, layout, names and the order of their top-level statements.
 *
 * @returns null if the program adds too little to the stub.
 */
function likenessOf(program: string, stub: string): string | null {
  const given = statementsOf(stub);
  const givenTexts = new Set(given.map((tokens) => tokens.join(" ")));
  const own = statementsOf(program).filter(
    (tokens) => tokens[0] !== "import" && !givenTexts.has(tokens.join(" ")),
  );
  const forms = own.map(withNumberedNames).sort();
  if (countAdded(own.flat(), given.flat()) >= minTokens) return digest(forms);
  const words = commentWords(program, stub);
  return words.length < minCommentWords ? null : digest([...forms, ...words]);
}

const token =
  /\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|`(?:\\[\s\S]|[^`\\])*`?|"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?|[\p{ID_Start}$_][\p{ID_Continue}$]*|\d[\w.]*|\S/gu;

const tokensOf = (text: string): readonly string[] => text.match(token) ?? [];
const isComment = (text: string): boolean => text.startsWith("//") || text.startsWith("/*");
const isName = (text: string): boolean => /^[\p{ID_Start}$_]/u.test(text);

/** The tokens of each top-level statement, which ends at an outermost semicolon or closing brace. */
function statementsOf(text: string): readonly (readonly string[])[] {
  const statements: string[][] = [[]];
  let depth = 0;
  for (const lexeme of tokensOf(text)) {
    if (isComment(lexeme)) continue;
    statements.at(-1)!.push(lexeme);
    if ("([{".includes(lexeme)) depth++;
    if (")]}".includes(lexeme)) depth--;
    if (depth <= 0 && (lexeme === ";" || lexeme === "}")) statements.push([]);
  }
  return statements.filter((tokens) => tokens.length > 1);
}

/** Both `a + b + a` and `x + y + x` become `n0 + n1 + n0`. */
function withNumberedNames(tokens: readonly string[]): string {
  const numbers = new Map<string, number>();
  return tokens
    .map((lexeme) => {
      if (!isName(lexeme)) return lexeme;
      if (!numbers.has(lexeme)) numbers.set(lexeme, numbers.size);
      return `n${numbers.get(lexeme)}`;
    })
    .join(" ");
}

const digest = (lines: readonly string[]): string =>
  createHash("sha256").update(lines.join("\n")).digest("hex").slice(0, 16);

/** The words of the comments that are not in the stub. */
function commentWords(program: string, stub: string): readonly string[] {
  const given = new Set(tokensOf(stub));
  const own = tokensOf(program).filter((lexeme) => isComment(lexeme) && !given.has(lexeme));
  return own.flatMap((comment) => comment.match(/[\p{L}\p{M}]+/gu) ?? []);
}

/** How many tokens a program has beyond those of the stub (the size of the multiset difference). */
function countAdded(tokens: readonly string[], given: readonly string[]): number {
  const unmatched = new Map<string, number>();
  for (const lexeme of given) unmatched.set(lexeme, (unmatched.get(lexeme) ?? 0) + 1);
  let count = 0;
  for (const lexeme of tokens) {
    const rest = unmatched.get(lexeme) ?? 0;
    if (rest === 0) count++;
    else unmatched.set(lexeme, rest - 1);
  }
  return count;
}
