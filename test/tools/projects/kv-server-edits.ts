/** Variations of the first project's reference as source text, for the tests of everything that judges a project's file. */
import { plantedBugs } from "./planted/index.ts";
import { referenceText } from "./solutions/index.ts";

export const kvServerText = referenceText("kv-server");

/** The reference with another `step`, which can call the original as `inner.step`. */
export const kvServerWith = (step: string, before = ""): string => `
import { choose } from "paxoslab/core";
${before}
${kvServerText.replace("export function server", "function reference")}
const inner = reference();
export const server = () => ({ ...inner, step: ${step} });
`;

/** Fails the third stage, and prints each call that it executes. */
export const repliesFirst = plantedBugs
  .find(({ project, name }) => project === "kv-server" && name === "replies, then persists")!
  .text.replace("  const { data, result } = execute(", '  console.log("executing", operation.kind);\n$&');
