/**
 * Reduces a program to the set of its expressions, for plagiarism detection.
 *
 * Each expression is normalised so that common disguises do not change it: types are dropped, the author's own names
 * become `x`, constants are inlined, and commutative operands are sorted. For example, `const { round } = b; return
 * limit > round` and `return other.round < max` both yield `<(.round(x),x)`.
 *
 * Invariant: renaming, reformatting and reordering statements leave the set unchanged.
 */
import { parser } from "@lezer/javascript";

// Submissions are untrusted. This parser accepts any input, and deep nesting does not crash it.
const typescript = parser.configure({ dialect: "ts" });

type Node = ReturnType<typeof typescript.parse>["topNode"];

export interface Program {
  /** The offsets in the text at which each expression appears. */
  readonly expressions: ReadonlyMap<string, readonly number[]>;
  /** The words of each comment, and of each string with several words, such as an error message. */
  readonly phrases: ReadonlySet<string>;
  /** A fingerprint of the syntax. It ignores comments, names, values and the order of the top-level statements. */
  readonly skeleton: string;
}

/** A syntax tree node, serialised to depths of one, two and three levels. */
type Shape = readonly [string, string, string];

/** These bound the stack and the memory that a submission can use up. */
const maxDepth = 200;
const maxShapeLength = 500;

const leaf = (label: string): Shape => [label, label, label];
/** Any name that the author chose. */
const ownName = leaf("x");

function branch(label: string, parts: readonly Shape[], isSorted = false): Shape {
  const around = (inside: string[]): string =>
    `${label}(${(isSorted ? inside.sort() : inside).join()})`.slice(0, maxShapeLength);
  return [
    label.slice(0, maxShapeLength),
    around(parts.map(([shallow]) => shallow)),
    around(parts.map(([, two]) => two)),
  ];
}

const ignored = /^(?:Type|.*Type$|.*Comment$|Import|Interface|⚠)|^(?:[^\w]+|as|satisfies|const|let|var|new)$/;
const withText = /^(?:Property(?:Name|Definition)|Number|BooleanLiteral|Spread|.*Op)$/;
/**
 * Nodes that contain statements. An enclosing expression treats them as leaves, so that moving a statement in or out does not
 * change its shape.
 */
const opaque = /^(?:Block|ClassBody|SwitchBody|FunctionExpression)$/;
const hasScope =
  /^(?:Block|ForStatement|ArrowFunction|Function(?:Declaration|Expression)|MethodDeclaration|Property)$/;
const countedNodes = /Expression$|^(?:ForOfSpec|ForSpec)$/;
/** Operators that are equivalent after swapping the operands or the branches. */
const sameOperator: Readonly<Record<string, string>> = {
  "===": "==",
  "!==": "==",
  "!=": "==",
  ">": "<",
  ">=": "<=",
};
const commutative = new Set(["==", "&&", "||", "+", "*"]);

export const wordsIn = (text: string): string => text.match(/[\p{L}\p{M}\d]+/gu)?.join(" ") ?? "";

export const readProgram = (text: string): Program => new Reader(text);

class Reader implements Program {
  readonly expressions = new Map<string, number[]>();
  readonly phrases = new Set<string>();
  readonly skeleton: string;
  readonly #text: string;
  readonly #ownNames = new Set<string>();
  /** The names that are assigned to after their declaration, and so are not constants. */
  readonly #variables = new Set<string>();
  /** The values of the names in scope, the innermost scope last. */
  readonly #scopes = [new Map<string, Shape>()];

  constructor(text: string) {
    this.#text = text;
    const tree = typescript.parse(text);
    tree.iterate({
      enter: (cursor) => {
        const { name, from, to } = cursor;
        if (name === "VariableDefinition") this.#ownNames.add(text.slice(from, to));
        if (name.endsWith("Comment") || this.#isMessage(cursor))
          this.phrases.add(wordsIn(text.slice(from, to)));
        if (name === "AssignmentExpression" || name === "PostfixExpression") {
          const { firstChild, lastChild } = cursor.node;
          if (lastChild?.name !== "LogicOp") this.#variables.add(this.#textOf(firstChild!));
        }
        return name !== "ImportDeclaration";
      },
    });
    this.#read(tree.topNode, 0);
    this.skeleton = childrenOf(tree.topNode).map(syntaxOf).sort().join();
  }

  #textOf = ({ from, to }: Pick<Node, "from" | "to">): string => this.#text.slice(from, to);

  #isMessage = (node: Pick<Node, "name" | "from" | "to">): boolean =>
    node.name.endsWith("String") && this.#textOf(node).includes(" ");

  #read(node: Node, depth: number): Shape {
    const { name } = node;
    if (depth > maxDepth) return leaf(name);
    if (name === "VariableDeclaration" || name === "ParamList") return this.#declare(node, depth);
    if (this.#isMessage(node)) return leaf("message");
    const isScope = hasScope.test(name);
    if (isScope) this.#scopes.push(new Map());
    const parts = childrenOf(node)
      .map((child) => (child.name === "Equals" ? null : this.#read(child, depth + 1)))
      .filter((part) => part !== null)
      .filter((part) => part !== declaration);
    if (isScope) this.#scopes.pop();
    const shape = this.#shapeOf(node, parts);
    // Skip parentheses around a subexpression and empty lists, which add no information.
    return countedNodes.test(name) && !parts.includes(shape) && shape[0] !== shape[2]
      ? this.#record(shape, node)
      : shape;
  }

  #record(shape: Shape, { from }: Node): Shape {
    if (!this.expressions.has(shape[2])) this.expressions.set(shape[2], []);
    this.expressions.get(shape[2])!.push(from);
    return shape;
  }

  #declare(node: Node, depth: number): Shape {
    const children = childrenOf(node);
    for (const [index, child] of children.entries()) {
      if (child.name === "Equals" || children[index - 1]?.name === "Equals") continue;
      const initialiser = children[index + 1]?.name === "Equals" ? children[index + 2] : undefined;
      const value = initialiser && this.#read(initialiser, depth + 1);
      // Functions are not inlined, because they could equally be declared with `function`.
      this.#bind(
        child,
        value === undefined || initialiser!.name.includes("Function") ? ownName : value,
        depth,
      );
    }
    return declaration;
  }

  /** `const { round } = ballot` makes `round` stand for `ballot.round`. */
  #bind(target: Node, value: Shape, depth: number): void {
    if (depth > maxDepth) return;
    const children = childrenOf(target);
    if (target.name === "VariableDefinition") {
      const name = this.#textOf(target);
      this.#scopes.at(-1)!.set(name, this.#variables.has(name) ? ownName : value);
    } else if (target.name === "PatternProperty" && children[0] !== undefined) {
      const [key, alias = key] = children;
      const member = this.#record(branch(`.${this.#textOf(key)}`, [value]), target);
      this.#bind(key.name === "VariableDefinition" ? key : alias, member, depth + 1);
    } else {
      for (const [index, child] of children.entries())
        this.#bind(child, target.name === "ArrayPattern" ? branch(`.${index}`, [value]) : value, depth + 1);
    }
  }

  #valueOf(name: string): Shape {
    return (
      this.#scopes.findLast((scope) => scope.has(name))?.get(name) ??
      (this.#ownNames.has(name) ? ownName : leaf(name))
    );
  }

  #shapeOf(node: Node, parts: readonly Shape[]): Shape {
    const { name } = node;
    if (withText.test(name)) return leaf(this.#textOf(node));
    if (name === "String") return leaf(`"${this.#textOf(node).slice(1, -1)}"`);
    if (name === "VariableName" || name === "VariableDefinition") return this.#valueOf(this.#textOf(node));
    if (opaque.test(name) || parts.length === 0) return leaf(name);
    // `{ ballot }` is short for `{ ballot: ballot }`.
    if (name === "Property") return branch(parts[0]![0], [parts[1] ?? this.#valueOf(parts[0]![0])]);
    return normalised(name, parts);
  }
}

/** The shape of a declaration, which only gives names to values. */
const declaration = leaf("declaration");

function childrenOf(node: Node): readonly Node[] {
  const children: Node[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling)
    if (!ignored.test(child.name)) children.push(child);
  return children;
}

/** The node types of a statement. Identifiers are omitted, because renaming turns `{ ballot }` into `{ ballot: b }`. */
function syntaxOf(statement: Node): string {
  let types = "";
  statement.cursor().iterate(({ name, type }) => {
    if (!/Comment$|^(?:Variable|Property)(?:Name|Definition)$|^[:;,]$/.test(name))
      types += String.fromCodePoint(type.id);
  });
  return types;
}

function normalised(name: string, parts: readonly Shape[]): Shape {
  const [first, second, third] = parts as readonly [Shape, ...(Shape | undefined)[]];
  switch (name) {
    case "ParenthesizedExpression":
    case "InstantiationExpression":
      return first;
    case "UnaryExpression":
      return first[0] === "!" && second ? second : branch(name, parts);
    case "PostfixExpression":
      return second?.[0] === "!" ? first : branch(name, parts);
    case "BinaryExpression": {
      // `x as T` has only one operand left once the type is dropped.
      if (!second || !third) return first;
      const operator = sameOperator[second[0]] ?? second[0];
      return branch(
        operator,
        second[0].startsWith(">") ? [third, first] : [first, third],
        commutative.has(operator),
      );
    }
    case "MemberExpression":
      return branch(`.${second?.[0]}`, [first]);
    case "CallExpression":
      return branch(`${first[0]}()`, parts);
    default:
      return branch(name, parts, /^(?:Object|Conditional)/.test(name));
  }
}
