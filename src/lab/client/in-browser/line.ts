/** The worker that turns a typed line into a table. Nothing else runs the line, and the page terminates this worker afterwards. */
import { tabulate, type Line, type Signature, type Tabulated } from "../../../course/repair/index.ts";

export interface LineTask {
  readonly signature: Signature;
  readonly line: string;
}

/** The line may be an expression, or the body of a function. */
function compile({ signature, line }: LineTask): Line {
  // A phone's keyboard curls quotation marks.
  const code = line.replaceAll(/[“”]/g, '"').replaceAll(/[‘’]/g, "'");
  // oxlint-disable-next-line no-implied-eval, no-new-func -- Running the learner's line is this worker's job.
  const from = (body: string) => new Function(...signature.parameters, `"use strict"; ${body}\n`) as Line;
  try {
    return from(`return (${code.replace(/;\s*$/, "")}\n)`);
  } catch {
    // If it is no body either, this reports the error.
    return from(code);
  }
}

/** A misspelt or invented property is merely undefined, and the line would be judged as a rule that its author never meant. */
function unknownProperty({ signature: { parameters, inputs }, line }: LineTask): Tabulated | undefined {
  for (const [, name = "", property = ""] of line.matchAll(/(?<![\w$.])(\w+)\??\.([a-z_]\w*)/gi)) {
    const index = parameters.indexOf(name);
    const values =
      index === -1 ? [] : inputs.flatMap((input) => (input[index] === null ? [] : [input[index]]));
    if (values.length > 0 && !values.some((value) => property in Object(value)))
      return {
        mistake: `${name} has no property “${property}”. It is a value such as ${JSON.stringify(values[0])}.`,
      };
  }
  return undefined;
}

function tabulateLine(task: LineTask): Tabulated {
  try {
    const line = compile(task);
    return unknownProperty(task) ?? tabulate(task.signature, line);
  } catch (error) {
    if (!(error instanceof SyntaxError)) return { mistake: `Your line could not be run: ${String(error)}` };
    // The browser's message is often about the braces that `Function` adds.
    return {
      mistake:
        "That is not a complete line of JavaScript. Look for a missing operand, bracket or quotation mark.",
    };
  }
}

export function receive(task: LineTask): void {
  postMessage("started");
  postMessage(tabulateLine(task));
}
