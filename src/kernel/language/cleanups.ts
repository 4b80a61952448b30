// Makes `finally` blocks and `using` cleanups run when a cell is interrupted.
//
// V8 cannot throw an exception into running code. It can only terminate it, which skips all cleanups. This module
// therefore rewrites code to register a copy of each cleanup while it is pending, and the kernel runs the registered
// copies after an interrupt. In outline, `try { work(); } finally { close(); }` becomes:
//
//     const pending = onStop(async () => { close(); });
//     try { work(); } finally { pending[Symbol.dispose](); close(); }
//
// Invariant: a cleanup runs at most once. Reaching the original unregisters the copy, and throws if the cell has
// already been interrupted. Loops and awaits are not rewritten, so they run at full speed.
import { MagicString } from "magic-string";
import type { Node, Span, TryStatement, VariableDeclaration } from "oxc-parser";
import { generated, kernelGlobal } from "../worker/protocol.ts";
import { namesIn } from "./declarations.ts";
import { childrenOf } from "./walk.ts";
import { parse } from "./parse.ts";

/**
 * The start of the generated call that registers a cleanup. It uses optional chaining because the kernel's global may be
 * missing: a function may be serialised and run elsewhere, and a file may run without the kernel.
 */
const register = `globalThis.${kernelGlobal}?.onStop?.`;

export const mayHaveCleanups = /(?<![.\w])(?:finally\b|using\s+[\p{ID_Continue}$]+\s*[=:])/u;

/**
 * Rewrites code to register its `finally` blocks and `using` resources (see `CellScope.onStop`). It adds no lines, and
 * only inserts text where the compiler ends a line, so that source maps stay valid.
 *
 * @param code compiled JavaScript, in which every statement has its semicolon.
 */
export function withCleanups(code: string): string {
  if (!mayHaveCleanups.test(code)) return code;
  const { program, comments } = parse(code, "js");
  const script = new MagicString(code);
  const visit = (node: Node, parent?: Node): void => {
    for (const child of childrenOf(node)) visit(child, node);
    if (node.type === "TryStatement") registerFinally(script, node, comments);
    else if (node.type === "VariableDeclaration" && parent?.type === "BlockStatement")
      registerUsing(script, node);
  };
  visit(program);
  return script.toString();
}

function registerFinally(script: MagicString, statement: TryStatement, comments: readonly Span[]): void {
  const { start, end, finalizer } = statement;
  if (!finalizer || finalizer.body.length === 0) return;
  const copy = new MagicString(script.original);
  adaptToFunction(copy, finalizer, []);
  for (const item of comments) copy.remove(item.start, item.end);
  const body = copy.slice(finalizer.start, finalizer.end).replaceAll("\n", " ");
  script.prependRight(start, generated(`{ const __cleanup${start} = ${register}(async () => ${body}); `));
  script.appendLeft(finalizer.start + 1, generated(` __cleanup${start}?.[Symbol.dispose]();`));
  script.appendLeft(end, generated(" }"));
}

/**
 * Rewrites a block so that it is valid as a single-line function body.
 *
 * @param ancestors the ancestors of `node` within the block.
 */
function adaptToFunction(copy: MagicString, node: Node, ancestors: readonly Node[]): void {
  const { type, start, end } = node;
  const text = (): string => copy.original.slice(start, end);
  if (type === "TemplateElement" && end > start) {
    copy.overwrite(
      start,
      end,
      text().replaceAll(/\\[^]|\n/g, (found) => oneLine[found] ?? found),
    );
  } else if (
    (type === "BreakStatement" || type === "ContinueStatement") &&
    !ancestors.some(isTargetOf(node))
  ) {
    copy.overwrite(start, end, "return;");
  } else if (type === "YieldExpression" && !ancestors.some((item) => item.type.startsWith("Function"))) {
    // The generator has no consumer any more, so evaluate the operand without yielding it.
    copy.overwrite(
      start,
      node.argument ? start + (node.delegate ? "yield*" : "yield").length : end,
      node.argument ? "" : "void 0",
    );
  }
  for (const child of childrenOf(node)) adaptToFunction(copy, child, [...ancestors, node]);
}

const oneLine: Readonly<Record<string, string>> = { "\n": "\\n", "\\\n": "" };

function isTargetOf(
  jump: Node & { readonly type: "BreakStatement" | "ContinueStatement" },
): (node: Node) => boolean {
  return (node) => {
    if (jump.label) return node.type === "LabeledStatement" && node.label.name === jump.label.name;
    if (node.type === "SwitchStatement") return jump.type === "BreakStatement";
    return /^(?:For|While|DoWhile)/.test(node.type);
  };
}

function registerUsing(script: MagicString, { kind, declarations, end }: VariableDeclaration): void {
  if (kind !== "using" && kind !== "await using") return;
  for (const name of declarations.flatMap(({ id }) => namesIn(id))) {
    // Declared after the resource, so that the copy is unregistered before the resource is disposed of.
    script.appendLeft(
      end,
      generated(` using __cleanup_${name} = ${register}(async () => { ${kind} __resource = ${name}; });`),
    );
  }
}
