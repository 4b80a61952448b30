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
  /** Keys, values, punctuation, comments and line breaks. The library parses only a few hundred thousand of them a second. */
  readonly tokens: number;
  /** An alias counts as all the values that it repeats, because nine lines of aliases can repeat a billion. */
  readonly values: number;
  /** The library finds the anchor of each alias by a linear search. */
  readonly aliases: number;
}

/** For files that people write by hand. */
const defaultLimits: YamlLimits = { tokens: 200_000, values: 1_000_000, aliases: 5_000 };

/**
 * Parses YAML within limits on nesting, values and aliases, so that it is safe to convert without the library's own limit on
 * aliases. Syntax errors are left in `errors`.
 *
 * @throws RangeError that names the limit, or a key that appears twice.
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

const beyond = (what: string): RangeError => new RangeError(`It ${what}, which is the limit.`);
const tooDeep = (): RangeError => beyond(`is nested more than ${maxDepth} levels deep`);

/** Stops at the first token that is too deep or too many, before the slow and recursive part of the library sees it. */
function checkTokens(text: string, max: number): void {
  const parser = new Parser();
  let count = 0;
  for (const token of new Lexer().lex(text)) {
    // The lexer's own markers are control characters.
    if (/\n|[^\s\p{Cc}]/u.test(token) && ++count > max)
      throw beyond(
        `has more than ${max.toLocaleString("en")} tokens (keys, values, punctuation marks and line breaks)`,
      );
    Array.from(parser.next(token));
    // The stack also holds the document and the current scalar.
    if (parser.stack.length > maxDepth + 2) throw tooDeep();
  }
}

/** The extent of a node with its aliases expanded. */
interface Extent {
  readonly values: number;
  readonly depth: number;
}

/** The extent of an anchor while it is being measured: an alias inside it would nest forever. */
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
      if (++this.#aliases > maxAliases)
        throw beyond(`has more than ${maxAliases.toLocaleString("en")} aliases`);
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
      throw beyond(`has more than ${maxValues.toLocaleString("en")} values with its aliases expanded`);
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
