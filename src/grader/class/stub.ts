/** Recognises a submission that is the exercise's stub, which earns points without any work and is often a wrong upload. */
import { parser } from "@lezer/javascript";
import { withoutStamp } from "../intake/hand-in.ts";
import { unwrapPasted } from "../../judge/submission/source-text.ts";
import type { ExerciseTexts } from "./likeness.ts";

// Submissions are untrusted. This parser accepts any input, and deep nesting does not crash it.
const typescript = parser.configure({ dialect: "ts" });

export function isStub(program: string, { stub, wasHandedOut }: ReturnType<ExerciseTexts>): boolean {
  if (stub === "") return false;
  const text = unwrapPasted(program, stub.match(/(?<=^export (?:function|const) )\w+/gm) ?? []);
  return behaviourOf(text) === behaviourOf(stub) || wasHandedOut?.(withoutStamp(text)) === true;
}

/** What an editor, a formatter or a compiler may add or remove without changing what the program does. */
const ignored =
  /^(?:Type|.*Type$|.*Comment$|Import|Interface|Optional$|ExportGroup$|(?:export|as|satisfies|const|let|[;,(){}])$)/;
const transparent = /^(?:ParenthesizedExpression|ExportDeclaration)$/;

/** The syntax tree without comments, types, imports and layout. */
function behaviourOf(text: string): string {
  const parts: string[] = [];
  const isCast = ({ node }: SyntaxRef): boolean =>
    node.getChild("as") !== null ||
    node.getChild("satisfies") !== null ||
    (node.name === "PostfixExpression" && text[node.to - 1] === "!");
  const isKept = (ref: SyntaxRef): boolean => !transparent.test(ref.name) && !isCast(ref);
  typescript.parse(text).iterate({
    enter(ref) {
      const { name, from, to, node } = ref;
      if (ignored.test(name) || (name === "LogicOp" && node.parent!.name === "PostfixExpression"))
        return false;
      const isLeaf = node.firstChild === null || name.endsWith("String");
      const quote = name === "String" ? 1 : 0;
      if (isLeaf) parts.push(text.slice(from + quote, to - quote).replaceAll(/\s+/g, " "));
      else if (isKept(ref)) parts.push(`<${name}>`);
      return !isLeaf;
    },
    leave(ref) {
      if (isKept(ref)) parts.push("</>");
    },
  });
  return JSON.stringify(parts);
}

type SyntaxRef = Pick<ReturnType<ReturnType<typeof typescript.parse>["cursor"]>, "name" | "node">;
