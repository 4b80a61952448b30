/** A glob token: `*`, or a predicate for one character. */
type Token = "*" | ((character: string) => boolean);

/**
 * Compiles a glob to a predicate on whole strings: `*` matches any string, `?` any character, `[a-z]` one in a range
 * and `[^a-z]` one outside it. Matching takes O(pattern × text) time in the worst case.
 */
export function compileGlob(pattern: string): (text: string) => boolean {
  const tokens = tokenise(pattern);
  return (text) => isMatch(tokens, Array.from(text));
}

function tokenise(pattern: string): readonly Token[] {
  const pieces = pattern.match(/\[\^?\]?[^\]]*\]|[^]/gu) ?? [];
  return pieces.map((piece): Token => {
    if (piece === "*") return piece;
    if (piece === "?") return () => true;
    return piece.length > 2 && piece.startsWith("[")
      ? parseCharacterClass(piece.slice(1, -1))
      : (character) => character === piece;
  });
}

function parseCharacterClass(content: string): (character: string) => boolean {
  const isNegated = content.startsWith("^");
  const parts = content.slice(isNegated ? 1 : 0).match(/[^]-[^]|[^]/gu) ?? [];
  const ranges = parts.map((part) => {
    const characters = Array.from(part);
    return { from: characters[0] ?? "", to: characters.at(-1) ?? "" };
  });
  return (character) => isNegated !== ranges.some(({ from, to }) => from <= character && character <= to);
}

/**
 * Matches a string against a glob. On a mismatch it backtracks only to the last `*`, which suffices because that one can
 * absorb anything that an earlier `*` could.
 */
function isMatch(tokens: readonly Token[], text: readonly string[]): boolean {
  let tokenIndex = 0;
  let position = 0;
  let lastStar: { readonly tokenIndex: number; position: number } | undefined;
  while (position < text.length) {
    const token = tokens[tokenIndex];
    if (token === "*") {
      tokenIndex += 1;
      lastStar = { tokenIndex, position };
    } else if (token?.(text[position] ?? "")) {
      tokenIndex += 1;
      position += 1;
    } else if (lastStar) {
      lastStar.position += 1;
      ({ tokenIndex, position } = lastStar);
    } else {
      return false;
    }
  }
  return tokens.slice(tokenIndex).every((token) => token === "*");
}
