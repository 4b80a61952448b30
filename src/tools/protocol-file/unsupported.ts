/**
 * Lists what the classes in a file do that a search does not support. A search stops at the first such thing that a step depends on,
 * and often cannot say on which line it is. No verdict rests on this list, so it may leave out what it cannot be sure of.
 */
import { relative, resolve } from "node:path";
import type { Node, Program } from "oxc-parser";
import { allowedGlobals, allowedModules } from "../../engine/check/index.ts";
import { positionAt, programOf } from "../../kernel/language/index.ts";
import { AccessError, fileLimits, isNotFound, LimitError, readText } from "../../platform/files/index.ts";
import {
  codeOfClasses,
  declarationsIn,
  nameOf,
  nodesIn,
  outerNamesIn,
  type Declaration,
} from "./class-code.ts";

interface Finding {
  readonly node: Node;
  /** What the line does, and what to write instead. */
  readonly text: string;
}

/** The list for these files as a notice, or null if it is empty. */
export async function unsupportedIn(paths: readonly string[]): Promise<string | null> {
  const lines: string[] = [];
  for (const path of new Set(paths.filter((one) => /\.m?[jt]s$/i.test(one)).map((one) => resolve(one)))) {
    const source = await readText(path, fileLimits.source).catch((error: unknown) => {
      // Loading the model reports these.
      if (isNotFound(error) || error instanceof LimitError || error instanceof AccessError) return "";
      throw error;
    });
    lines.push(...unsupportedLines(source).map((line) => `  ${relative(".", path)}:${line}`));
  }
  if (lines.length === 0) return null;
  return `A search does not support what these lines do, and stops if a step depends on it:\n${lines.join("\n")}\n`;
}

/** Each as in "12: reads the system clock …". */
export function unsupportedLines(source: string): readonly string[] {
  const program = programOf(source);
  if (program === undefined) return [];
  const declarations = declarationsIn(program);
  const findings = codeOfClasses(declarations).flatMap((code) => [
    ...surroundingsIn(code, program, declarations),
    ...outerStateIn(code, declarations),
    ...storedIn(code),
    ...sentIn(code),
    ...nodesIn(code).flatMap((node) =>
      "async" in node && node.async
        ? {
            node,
            text: "is async, but a step cannot wait. Send a message or set a timer, and continue in its handler.",
          }
        : [],
    ),
  ]);
  const sorted = findings.toSorted((a, b) => a.node.start - b.node.start);
  return [...new Set(sorted.map(({ node, text }) => `${positionAt(source, node.start).line}: ${text}`))];
}

const remedies: readonly (readonly [RegExp, string])[] = [
  [/^Date|^Temporal|^performance|hrtime|uptime/, "Use `this.now`."],
  [/random/i, "Use `choose(this, options)`, or make an id of `this.id` and a counter."],
  [/^(?:set|clear)(?:Timeout|Interval|Immediate)$/, "Use `this.setTimer` and `this.cancelTimer`."],
  [/./, "Let a request or a message supply what the step needs."],
];

function surroundingsIn(
  code: Node,
  program: Program,
  declarations: readonly Declaration[],
): readonly Finding[] {
  const parents = new Map<Node, Node>(
    nodesIn(code).flatMap((node): [Node, Node][] =>
      node.type === "MemberExpression"
        ? [[node.object, node]]
        : "callee" in node
          ? [[node.callee, node]]
          : [],
    ),
  );
  const imports = program.body.flatMap((one) =>
    one.type === "ImportDeclaration"
      ? one.specifiers.map((specifier) => ({ ...specifier, from: one.source.value }))
      : [],
  );
  return outerNamesIn(code).flatMap((node) => {
    const [{ name }, parent] = [node, parents.get(node)];
    const member =
      parent?.type === "MemberExpression" && !parent.computed ? nameOf(parent.property) : undefined;
    const imported = imports.find(({ local }) => local.name === name);
    let isAllowed: boolean;
    if (imported !== undefined) {
      const used = imported.type === "ImportSpecifier" ? nameOf(imported.imported) : member;
      isAllowed =
        !imported.from.startsWith("node:") ||
        allows(allowedModules[imported.from.slice("node:".length)], used);
    } else if (!(name in globalThis) || declarations.some((one) => one.name === name)) isAllowed = true;
    else if (name === "Date" && parent !== undefined && "arguments" in parent)
      isAllowed = parent.type === "NewExpression" && parent.arguments.length > 0;
    else isAllowed = allows(name === "process" ? allowedModules[name] : allowedGlobals[name], member);
    if (isAllowed) return [];
    const used = member === undefined ? name : `${name}.${member}`;
    const [, remedy] = remedies.find(([pattern]) => pattern.test(used))!;
    return { node, text: `uses \`${used}\`, which depends on more than the node's state. ${remedy}` };
  });
}

/** Constants, such as `Math.PI`, are always allowed. */
const allows = (members: "all" | readonly string[] | undefined, member: string | undefined): boolean =>
  members !== undefined &&
  (members === "all" || member === undefined || members.includes(member) || /^[A-Z\d_]+$/.test(member));

const mutators = new Set("add clear delete pop push set shift splice unshift".split(" "));

/** What a node changes: the target of an assignment, or the receiver of a method that changes it. */
function targetOf(node: Node): Node | undefined {
  if (node.type === "AssignmentExpression") return node.left;
  if (node.type === "UpdateExpression") return node.argument;
  return mutators.has(methodOf(node) ?? "") ? receiverOf(node) : undefined;
}

const methodOf = (node: Node): string | undefined =>
  node.type === "CallExpression" && node.callee.type === "MemberExpression"
    ? nameOf(node.callee.property)
    : undefined;

const receiverOf = (node: Node): Node | undefined =>
  node.type === "CallExpression" && node.callee.type === "MemberExpression" ? node.callee.object : undefined;

const rootOf = (node: Node): Node =>
  node.type === "MemberExpression"
    ? rootOf(node.object)
    : node.type === "TSNonNullExpression"
      ? rootOf(node.expression)
      : node;

function outerStateIn(code: Node, declarations: readonly Declaration[]): readonly Finding[] {
  const outer = new Set<Node>(outerNamesIn(code));
  return nodesIn(code).flatMap((node) => {
    const isMatch = ["test", "exec"].includes(methodOf(node) ?? "");
    const target = isMatch ? receiverOf(node) : targetOf(node);
    const root = target && rootOf(target);
    const declared =
      root && outer.has(root) ? declarations.find(({ name }) => name === nameOf(root)) : undefined;
    if (declared === undefined) return [];
    const { name, node: value } = declared;
    if (isMatch) {
      const remembers = value.type === "Literal" && "regex" in value && /[gy]/.test(value.regex.flags);
      return remembers
        ? {
            node,
            text: `uses \`${name}\`, which remembers where its last match ended. Remove its flag \`g\` or \`y\`.`,
          }
        : [];
    }
    // A class or an object may have a method of this name that changes nothing.
    if (
      node.type === "CallExpression" &&
      target === root &&
      value.type !== "ArrayExpression" &&
      !isCollection(value)
    )
      return [];
    return {
      node,
      text: `changes \`${name}\`, which all nodes and all runs share. Keep that state in a field of the node.`,
    };
  });
}

const constructedBy = (node: Node): string | undefined =>
  node.type === "NewExpression" ? nameOf(node.callee) : undefined;

const isCollection = (node: Node): boolean => /^(?:Weak)?(?:Map|Set)$/.test(constructedBy(node) ?? "");

/** The values of which this one consists. */
function partsOf(node: Node | null): readonly Node[] {
  if (node === null) return [];
  if (node.type === "ObjectExpression")
    return node.properties.flatMap((one) => (one.type === "Property" ? partsOf(one.value) : []));
  if (node.type === "ArrayExpression") return node.elements.flatMap(partsOf);
  if (node.type === "ConditionalExpression") return [node.consequent, node.alternate].flatMap(partsOf);
  return node.type === "TSAsExpression" ? partsOf(node.expression) : [node];
}

/** The kind of a value that is not plain data, and what to use instead. */
function oddData(node: Node): readonly [kind: string, instead: string] | undefined {
  const isBigInt = "bigint" in node || (node.type === "CallExpression" && nameOf(node.callee) === "BigInt");
  if (isBigInt) return ["a bigint", "a number"];
  const type = constructedBy(node) ?? "";
  if (type === "Date") return ["a Date", "a number, such as `this.now`"];
  if (type === "WeakMap" || type === "WeakSet") return [`a ${type}`, `a ${type.slice("Weak".length)}`];
  return /\dArray$/.test(type) ? ["a typed array", "an ordinary array"] : undefined;
}

function storedIn(code: Node): readonly Finding[] {
  const values = nodesIn(code).flatMap((node) => {
    if (node.type === "PropertyDefinition") return node.static ? [] : partsOf(node.value);
    const target = targetOf(node);
    if (target === undefined || rootOf(target).type !== "ThisExpression") return [];
    if (node.type === "AssignmentExpression") return partsOf(node.right);
    return node.type === "CallExpression" && methodOf(node) !== "delete"
      ? node.arguments.flatMap(partsOf)
      : [];
  });
  return values.flatMap((node) => {
    const odd = oddData(node);
    return odd ? { node, text: `keeps ${odd[0]} in a field. Use ${odd[1]}.` } : [];
  });
}

function sentIn(code: Node): readonly Finding[] {
  const nodes = nodesIn(code);
  const collections = nodes.flatMap((node) =>
    node.type === "PropertyDefinition" && node.value && isCollection(node.value) ? nameOf(node.key) : [],
  );
  const isOwnCollection = (node: Node): boolean =>
    node.type === "MemberExpression" &&
    node.object.type === "ThisExpression" &&
    !node.computed &&
    collections.includes(nameOf(node.property));
  return nodes
    .filter(
      (node) =>
        ["send", "broadcast", "decide"].includes(methodOf(node) ?? "") &&
        receiverOf(node)?.type === "ThisExpression",
    )
    .flatMap((call) => (call.type === "CallExpression" ? call.arguments.flatMap(partsOf) : []))
    .flatMap((node) => {
      const odd =
        isCollection(node) || isOwnCollection(node)
          ? ["a Set or a Map", "an array, as in `[...entries]`"]
          : oddData(node);
      return odd ? { node, text: `puts ${odd[0]} into a message or a decision. Use ${odd[1]}.` } : [];
    });
}
