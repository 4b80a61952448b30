import { MagicString } from "magic-string";
import { parseSync, type Node, type Span, type VariableDeclaration } from "oxc-parser";
import type { Compiled } from "../../../../kernel/language/compile.ts";
import { childrenOf } from "../../../../kernel/language/walk.ts";
import { Resources } from "../../../../kernel/worker/resources.ts";

/** The global through which lowered code reaches {@link Resources}. */
const resourcesGlobal = "__paxoslabResources";
Object.defineProperty(globalThis, resourcesGlobal, { value: Resources, configurable: true });

/**
 * Rewrites `using` and `await using` in blocks and loops as `try … finally`, because Safari cannot parse them. Every
 * browser gets the rewritten code, so that all behave alike. Lines keep their numbers.
 *
 * @param code JavaScript without such a declaration at its top level.
 */
export function lowerUsing(code: string): Compiled {
  if (!/\busing\s/.test(code)) return { code, maps: [] };
  const script = new MagicString(code);
  /** @param statement the node together with its labels, which have to stay next to a loop. */
  const visit = (node: Node, statement: Span): void => {
    // Inner nodes come first, so that the text added for an outer node goes around theirs.
    for (const child of childrenOf(node)) visit(child, node.type === "LabeledStatement" ? statement : child);
    lower(script, node, statement);
  };
  const { program } = parseSync("cell.js", code, { lang: "js", sourceType: "module" });
  visit(program, program);
  return { code: script.toString(), maps: [script.generateMap({ hires: "boundary" })] };
}

function lower(script: MagicString, node: Node, statement: Span): void {
  if (node.type === "BlockStatement" || node.type === "StaticBlock") {
    const declarations = node.body.flatMap((child) => (isUsing(child) ? [child] : []));
    if (declarations.length === 0) return;
    for (const declaration of declarations) declareAsConst(script, declaration);
    disposeAfter(script, { start: node.body[0]!.start, end: node.body.at(-1)!.end }, declarations);
  } else if (node.type === "ForStatement" && isUsing(node.init)) {
    declareAsConst(script, node.init);
    disposeAfter(script, statement, [node.init]);
  } else if (node.type === "ForOfStatement" && isUsing(node.left)) {
    const { start, end } = node.left.declarations[0]!.id;
    declareAsConst(script, node.left);
    script.prependRight(node.body.start, `${useCall(node.left)}(${script.original.slice(start, end)}); `);
    disposeAfter(script, node.body, [node.left]);
  }
}

const isUsing = (node: Node | null): node is VariableDeclaration =>
  node?.type === "VariableDeclaration" && (node.kind === "using" || node.kind === "await using");

const useCall = ({ kind }: VariableDeclaration): string => `__using.${kind === "using" ? "use" : "useAsync"}`;

/** `using a = open()` becomes `const a = __using.use(open())`. */
function declareAsConst(script: MagicString, declaration: VariableDeclaration): void {
  const { start, declarations } = declaration;
  script.update(start, declarations[0]!.start, "const ");
  for (const { init } of declarations) {
    if (init) script.prependRight(init.start, `${useCall(declaration)}(`).appendLeft(init.end, ")");
  }
}

/** Wraps statements in a block that disposes of the declared resources, however the statements end. */
function disposeAfter(script: MagicString, span: Span, declarations: readonly VariableDeclaration[]): void {
  const isAsync = declarations.some(({ kind }) => kind === "await using");
  const dispose = isAsync ? "await __using.dispose()" : "__using.disposeSync()";
  script.prependRight(span.start, `{ const __using = new ${resourcesGlobal}(); try { `);
  script.appendLeft(span.end, ` } catch (error) { __using.fail(error); } finally { ${dispose}; } }`);
}
