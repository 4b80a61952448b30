import { MagicString } from "magic-string";
import { parseSync, Visitor, type VisitorObject, type Program } from "oxc-parser";

/** The names that the instrumented script uses internally. A submission that redeclares one only harms itself. */
const module = "paxoslabModule";
const require = "paxoslabRequire";
const left = "paxoslabStepsLeft";
const end = "paxoslabStepsEnd";

/** An ESTree node, as produced by the parsers in Node and in the lab. */
interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly name?: string;
  readonly value?: unknown;
  readonly id?: Node | null;
  readonly local?: Node;
  readonly imported?: Node;
  readonly exported?: Node;
  readonly source?: Node | null;
  readonly body?: Node | null;
  readonly key?: Node;
  readonly static?: boolean;
  readonly computed?: boolean;
  readonly declaration?: Node | null;
  readonly declarations?: readonly Node[];
  readonly specifiers?: readonly Node[];
  readonly properties?: readonly Node[];
  readonly elements?: readonly (Node | null)[];
  readonly left?: Node;
  readonly argument?: Node;
}

/**
 * Rewrites an ES module as a function expression, which gets its imports from a `require` callback and stores its
 * exports in one object. The result counts its steps (loop iterations and function calls), and preserves line numbers.
 *
 * @param source valid JavaScript that imports and exports only what `judge/imports.ts` allows.
 * @param wanted names that are exported implicitly if they are declared, as in a notebook cell.
 */
export function scriptOf(source: string, wanted: readonly string[] = []): string {
  const { program } = parseSync("solution.js", source, { lang: "js", sourceType: "module" });
  const text = new MagicString(source);
  const imports: string[] = [];
  const exports: string[] = [];
  const declared = new Set<string>();
  for (const node of program.body as unknown as readonly Node[]) {
    for (const name of declaredBy(node)) declared.add(name);
    if (node.type === "ImportDeclaration") {
      imports.push(...importsOf(node));
      blank(text, source, node.start, node.end, ";");
    }
    if (node.type === "ExportNamedDeclaration") {
      exports.push(...exportsOf(node));
      if (node.declaration) blank(text, source, node.start, node.declaration.start);
      else blank(text, source, node.start, node.end, ";");
    }
    if (node.type === "ExportDefaultDeclaration") {
      const declaration = node.declaration!;
      blank(text, source, node.start, declaration.start);
      // The default export is never used, and an anonymous declaration is not a valid statement.
      if ((declaration.id ?? null) === null)
        text.appendRight(declaration.start, "void (").appendLeft(declaration.end, ");");
    }
  }
  const isExported = (name: string): boolean =>
    exports.some((entry) => entry === name || entry.startsWith(`${JSON.stringify(name)}:`));
  exports.push(...wanted.filter((name) => declared.has(name) && !isExported(name)));
  countSteps(text, program);
  openClasses(text, program, `${module}.named`);
  return (
    `(function (${module}, ${require}) {"use strict";let ${left} = ${module}.steps; const ${end} = ${module}.stepsEnd; ` +
    `${module}.giveSteps = (most) => { const rest = ${left}; ${left} = most; return rest; }; ` +
    `{ ${imports.join(" ")} ${text.toString()}\n;${module}.exports = { ${exports.join(", ")} }; } })`
  );
}

/**
 * Removes a range of the text but keeps its line breaks.
 *
 * @param instead a semicolon when a whole statement is removed, because code without semicolons may rely on it as a
 * separator.
 */
function blank(text: MagicString, source: string, from: number, to: number, instead = " "): void {
  if (to > from) text.overwrite(from, to, instead + source.slice(from, to).replaceAll(/[^\n]+/g, ""));
}

const importsOf = ({ source, specifiers = [] }: Node): readonly string[] =>
  specifiers.map(({ type, local, imported }) => {
    const given = `${require}(${JSON.stringify(source!.value)})`;
    const name = JSON.stringify(imported?.name ?? imported?.value ?? "default");
    return `const ${local!.name} = ${given}${type === "ImportNamespaceSpecifier" ? "" : `[${name}]`};`;
  });

/** The names that a statement declares without exporting them by name. */
function declaredBy({ type, declaration, declarations, id }: Node): readonly string[] {
  if (type === "ExportDefaultDeclaration") return namesIn(declaration?.id);
  return [...(declarations ?? []).map((declarator) => declarator.id), id].flatMap(namesIn);
}

function exportsOf({ declaration, specifiers = [] }: Node): readonly string[] {
  const names = declaration?.declarations?.map(({ id }) => id) ?? [declaration?.id];
  return [
    ...names.flatMap(namesIn),
    ...specifiers.map(
      ({ local, exported }) => `${JSON.stringify(exported!.name ?? exported!.value)}: ${local!.name}`,
    ),
  ];
}

/** The names that a pattern binds, such as `a` and `c` in `{ a, b: [c] }`. */
function namesIn(pattern: Node | null | undefined): readonly string[] {
  switch (pattern?.type) {
    case "Identifier":
      return [pattern.name!];
    case "ObjectPattern":
      return pattern.properties!.flatMap((property) =>
        namesIn((property.value as Node | undefined) ?? property.argument),
      );
    case "ArrayPattern":
      return pattern.elements!.flatMap(namesIn);
    case "AssignmentPattern":
      return namesIn(pattern.left);
    case "RestElement":
      return namesIn(pattern.argument);
    default:
      return [];
  }
}

/**
 * Instruments each loop iteration and function call to decrement the step budget.
 *
 * Nested nodes may end at the same offset, and the outer one is visited first. Closing brackets are therefore prepended, so
 * that the inner node's bracket comes before the outer node's.
 */
function countSteps(text: MagicString, program: ReturnType<typeof parseSync>["program"]): void {
  const count = `if (--${left} < 0) ${end}();`;
  const inBlock = ({ start }: Node): void => void text.appendRight(start + 1, count);
  const inLoop = ({ body }: Node): void => {
    if (body!.type === "BlockStatement") inBlock(body!);
    else text.appendRight(body!.start, `{${count}`).prependLeft(body!.end, "}");
  };
  const inFunction = ({ body }: Node): void => {
    if (body!.type === "BlockStatement" || body!.type === "FunctionBody") inBlock(body!);
    else text.appendRight(body!.start, `(--${left} < 0 && ${end}(), `).prependLeft(body!.end, ")");
  };
  new Visitor({
    ForStatement: inLoop,
    ForInStatement: inLoop,
    ForOfStatement: inLoop,
    WhileStatement: inLoop,
    DoWhileStatement: inLoop,
    FunctionDeclaration: inFunction,
    FunctionExpression: inFunction,
    ArrowFunctionExpression: inFunction,
  } as unknown as VisitorObject).visit(program);
}

type ClassBody = Omit<Node, "body"> & { readonly body: readonly Node[] };
type ClassField = Node & { readonly value: Node | null };

/**
 * Rewrites a submission's classes so that their instances consist only of plain fields, which the judge can pass from
 * one call to the next (`judge/plain-data.ts`).
 *
 * - Each class registers its name, so that an instance gets its methods back.
 * - A private field `#votes` becomes the field `$votes`.
 * - A field that holds a function becomes a getter that creates the function.
 *
 * @param named the function that a class calls to register itself.
 */
function openClasses(text: MagicString, program: Program, named: string): void {
  const names = new Set(["Map", "Set", "Array", "null"]);
  /** For each enclosing class, the new names of its private members. */
  const around: ReadonlyMap<string, string>[] = [];
  const taken = new Set<string>();
  const quoted = new Set<number>();
  const unique = (name: string, all: Set<string>, longer: string): string => {
    const free = all.has(name) ? unique(name + longer, all, longer) : name;
    all.add(free);
    return free;
  };
  const inClass = ({ id, body }: Node): void => {
    const { start, body: members } = body as unknown as ClassBody;
    const name = unique(id?.name ?? "nameless", names, "'");
    text.appendRight(start + 1, `static { ${named}(this, ${JSON.stringify(name)}); }`);
    const own = members.flatMap(({ key }) => (key?.type === "PrivateIdentifier" ? [key.name!] : []));
    around.push(
      new Map([...new Set(own)].map((privateName) => [privateName, unique(`$${privateName}`, taken, "$")])),
    );
  };
  const leaveClass = (): void => void around.pop();
  new Visitor({
    ClassDeclaration: inClass,
    ClassExpression: inClass,
    "ClassDeclaration:exit": leaveClass,
    "ClassExpression:exit": leaveClass,
    BinaryExpression: ({ left }: Node): void => void quoted.add(left!.start),
    PrivateIdentifier({ name, start, end }: Node): void {
      const open = around.findLast((renames) => renames.has(name!))?.get(name!) ?? `$${name}`;
      text.overwrite(start, end, quoted.has(start) ? JSON.stringify(open) : open, { contentOnly: true });
    },
    PropertyDefinition({ static: isStatic, computed, start, key, value }: ClassField): void {
      const isFunction = value?.type === "ArrowFunctionExpression" || value?.type === "FunctionExpression";
      if (isStatic === true || computed === true || !isFunction) return;
      text
        .appendRight(start, "get ")
        .overwrite(key!.end, value.start, "() { return ")
        .appendLeft(value.end, "}");
    },
  } as unknown as VisitorObject).visit(program);
}
