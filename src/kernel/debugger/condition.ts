import type { DebugProtocol } from "@vscode/debugprotocol";
import { transformSync } from "oxc-transform";
import { withAliasesInFrame } from "../language/shadowing.ts";
import { DebugRequestError } from "./dap.ts";

/**
 * Compiles a breakpoint to the condition that V8 evaluates, or undefined if it always pauses. A logpoint prints its
 * message from within the condition and never pauses.
 *
 * @throws DebugRequestError on a syntax error.
 */
export function compileCondition({
  condition,
  logMessage,
}: DebugProtocol.SourceBreakpoint): string | undefined {
  const compiled = isNonBlank(condition) ? compileExpression(condition) : undefined;
  if (!isNonBlank(logMessage)) return compiled;
  return `(${compiled ?? "true"}) && (console.log(${logArguments(logMessage)}), false)`;
}

/** `votes: {votes.size}` becomes the arguments `"votes: %s", (votes.size)`. */
function logArguments(message: string): string {
  const expressions: string[] = [];
  const format = message.replace(/%/g, "%%").replace(/\{([^{}]+)\}/g, (_whole, expression: string) => {
    expressions.push(compileExpression(expression.replace(/%%/g, "%")));
    return "%s";
  });
  return [JSON.stringify(format), ...expressions].join(", ");
}

export function compileExpression(source: string): string {
  return `(${expressionToJavaScript(`(${source}\n)`).trim().replace(/;$/, "")})`;
}

const operators: Readonly<Record<string, (hits: number, count: number) => boolean>> = {
  "==": (hits, count) => hits === count,
  ">=": (hits, count) => hits >= count,
  ">": (hits, count) => hits > count,
  "<=": (hits, count) => hits <= count,
  "<": (hits, count) => hits < count,
  "%": (hits, count) => hits % count === 0,
};

/**
 * Evaluates a hit condition: `5` and `== 5` pause on the fifth hit only, and `% 5` on every fifth.
 *
 * @throws DebugRequestError if the condition is malformed.
 */
export function matchesHitCondition(hitCondition: string | undefined, hits: number): boolean {
  if (!isNonBlank(hitCondition)) return true;
  const [, sign = "==", digits] = /^\s*(==|>=|>|<=|<|%)?\s*(\d+)\s*$/.exec(hitCondition) ?? [];
  if (digits !== undefined) return operators[sign]!(hits, Number(digits));
  throw new DebugRequestError(
    `The hit condition "${hitCondition}" must be a number, optionally preceded by one of ${Object.keys(operators).join(" ")}.`,
  );
}

function isNonBlank(text: string | undefined): text is string {
  return text !== undefined && text.trim() !== "";
}

/**
 * Compiles a TypeScript expression from a condition or a watch to JavaScript.
 *
 * @throws DebugRequestError
 */
export function expressionToJavaScript(expression: string): string {
  // `{ a: 1 }` is only an object inside parentheses, whereas a statement is only valid without them.
  const attempts = [`(${expression}\n);`, expression].map((source) =>
    transformSync("expression.ts", source, { lang: "ts", sourceType: "script", target: "esnext" }),
  );
  const valid = attempts.find(({ errors }) => errors.length === 0);
  if (valid) return withAliasesInFrame(valid.code);
  throw new DebugRequestError(
    `"${expression}" is not valid TypeScript: ${attempts[1]?.errors[0]?.message ?? ""}`,
  );
}
