import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { runInContext } from "node:vm";
import { installedText } from "../../../figures/index.ts";
import type { ProtocolTypes, Script } from "../../../protocols/core/index.ts";
import { browserTargets } from "../../../platform/browsers/index.ts";
import { browserContext, bundleForBrowsers } from "../../protocol-file/bundle.ts";
import type { Task } from "./worker-client.ts";

/**
 * The body of a page that contains both the model's code and the board, and so can follow any run.
 * @throws if the model does not load without Node in this many seconds.
 */
export async function boardHtml(
  subject: Task["subject"],
  run: Script<ProtocolTypes>,
  seconds: number,
): Promise<string> {
  const { script, missing } = await bundleForBrowsers({
    stdin: {
      contents: `${modelSource(subject)}\npaxoslabBoard.mount(model, ${json(run)});`,
      resolveDir: process.cwd(),
    },
    // Names stay, because an invariant may be reported by its function's name.
    minifyWhitespace: true,
    target: [...browserTargets],
    define: { "import.meta.url": json("file:///") },
  });
  if (missing !== undefined) throw new Error(`it needs “${missing}”`);
  requireLoads(script, seconds);
  const board = installedText("paxoslab/package.json", "../dist/lab/board/board.js")!;
  return `<main></main><script>${inline(board)}</script><script type="module">${inline(script)}</script>`;
}

function requireLoads(script: string, seconds: number): void {
  // In this mode the timeout also covers the code after an `await`.
  const context = browserContext({ microtaskMode: "afterEvaluate" });
  runInContext(
    `const window = globalThis, paxoslabBoard = { mount() {} };
     var paxoslabProblem = "it awaits a promise that never settles";
     (async () => {${script}})().then(() => (paxoslabProblem = null), (error) => (paxoslabProblem = String(error?.message ?? error)))`,
    context,
    { timeout: Math.min(2 ** 31, Math.ceil(1000 * seconds)) },
  );
  const { paxoslabProblem } = context as { paxoslabProblem: string | null };
  if (paxoslabProblem !== null) throw new Error(paxoslabProblem);
}

const json = JSON.stringify;

/** Either sequence would change where the script element ends. */
const inline = (script: string): string => script.replaceAll(/<(?=\/script|!--)/gi, String.raw`\x3c`);

/** The path of one of our modules, which is TypeScript in a checkout and JavaScript when installed. */
const ours = (path: string): string =>
  json(fileURLToPath(new URL(path + import.meta.url.slice(-3), import.meta.url)));

const modelSource = (subject: Task["subject"]): string =>
  subject.kind === "file"
    ? `import * as exported from ${json(resolve(subject.path))};
       import { modelIn } from ${ours("../../protocol-file/exported-model")};
       const { model } = modelIn(exported, ${json(subject.path)});`
    : `import { subjectNamed } from ${ours("../../verify/index")};
       const { model } = subjectNamed(${json(subject.name)}, ${json(subject.settings)});`;
