import {
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  Lexer,
  LineCounter,
  parseDocument,
  Parser,
  type Document,
  type ParseOptions,
  type SchemaOptions,
  type YAMLMap,
} from "yaml";

const maxDepth = 100;

export interface YamlLimits {
  /**
   * The maximum number of keys, values, punctuation marks, comments and line breaks. The library parses only a few
   * hundred thousand tokens per second.
   */
  readonly tokens: number;
  /** The maximum number of values with aliases expanded, since nine lines of aliases can expand to a billion values. */
  readonly values: number;
  /** The maximum number of aliases. The library looks up the anchor of each one by linear search. */
  readonly aliases: number;
}

/** The limits for handwritten files. */
const defaultLimits: YamlLimits = { tokens: 200_000, values: 1_000_000, aliases: 5_000 };

/**
 * Parses YAML while enforcing limits on nesting, values and aliases, so that the result is safe to convert without the
 * library's own alias limit. Syntax errors are left in the document's `errors`.
 *
 * @throws RangeError if a limit is exceeded or a key appears twice.
 */
export function parseYamlDocument(
  text: string,
  options: ParseOptions & SchemaOptions = {},
  limits = defaultLimits,
): Document {
  checkTokens(text, limits.tokens);
  const lineCounter = new LineCounter();
  // The library's check for duplicate keys takes quadratic time.
  const document = parseDocument(text, { ...options, lineCounter, uniqueKeys: false });
  if (document.errors.length === 0) new Measurer(lineCounter, limits).measure(document.contents);
  return document;
}

const limitExceeded = (limit: string): RangeError => new RangeError(`It exceeds the limit of ${limit}.`);
const tooDeep = (): RangeError => limitExceeded(`${maxDepth} levels of nesting`);

/**
 * Enforces the depth and token limits on the token stream, before the slow, recursive part of the library sees the
 * input.
 */
function checkTokens(text: string, max: number): void {
  const parser = new Parser();
  let count = 0;
  for (const token of new Lexer().lex(text)) {
    // Do not count spaces, or the control characters that the lexer inserts as its own markers.
    if (/\n|[^\s\p{Cc}]/u.test(token) && ++count > max)
      throw limitExceeded(
        `${max.toLocaleString("en")} tokens (keys, values, punctuation marks and line breaks)`,
      );
    Array.from(parser.next(token));
    // The stack also holds the document and the current scalar.
    if (parser.stack.length > maxDepth + 2) throw tooDeep();
  }
}

/** The size of a node with its aliases expanded. */
interface Extent {
  readonly values: number;
  readonly depth: number;
}

/**
 * The extent recorded for an anchor while its node is being measured. An alias inside its own anchor would nest forever,
 * and this infinite depth makes it fail the depth check.
 */
const endless: Extent = { values: 1, depth: Infinity };

class Measurer {
  readonly #lines: LineCounter;
  readonly #limits: YamlLimits;
  readonly #anchors = new Map<string, Extent>();
  #aliases = 0;

  constructor(lines: LineCounter, limits: YamlLimits) {
    this.#limits = limits;
    this.#lines = lines;
  }

  /** @throws RangeError */
  measure(node: unknown): Extent {
    const { aliases: maxAliases, values: maxValues } = this.#limits;
    if (isAlias(node)) {
      if (++this.#aliases > maxAliases) throw limitExceeded(`${maxAliases.toLocaleString("en")} aliases`);
      return this.#anchors.get(node.source) ?? { values: 1, depth: 0 };
    }
    const anchor = isNode(node) ? node.anchor : undefined;
    if (anchor !== undefined) this.#anchors.set(anchor, endless);
    if (isMap(node)) this.#requireUniqueKeys(node);
    let [values, depth] = [1, 0];
    for (const item of isCollection(node) ? node.items : []) {
      for (const part of isPair(item) ? [item.key, item.value] : [item]) {
        const inner = this.measure(part);
        values += inner.values;
        depth = Math.max(depth, inner.depth + 1);
      }
    }
    if (depth > maxDepth) throw tooDeep();
    if (values > maxValues)
      throw limitExceeded(`${maxValues.toLocaleString("en")} values with its aliases expanded`);
    if (anchor !== undefined) this.#anchors.set(anchor, { values, depth });
    return { values, depth };
  }

  #requireUniqueKeys({ items }: YAMLMap): void {
    const seen = new Set<unknown>();
    for (const { key } of items) {
      if (!isScalar(key)) continue;
      if (seen.has(key.value)) {
        const { line, col } = this.#lines.linePos(key.range?.[0] ?? 0);
        throw new RangeError(`Map keys must be unique at line ${line}, column ${col}.`);
      }
      seen.add(key.value);
    }
  }
}
