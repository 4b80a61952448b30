// This module is loaded only when an HTML page is requested.
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import open from "open";
import { explorerHtml, explorerText, type ExplorerData } from "../../../course/figures/index.ts";
import { pagePolicy, renderHtml } from "../../../notebook/ipynb/index.ts";
import { verifyExitCode } from "../exit-codes.ts";
import { writeOutputFile } from "../output-files.ts";
import { escapeXml } from "../../../text/index.ts";
import type { Task, Verdict } from "./worker-client.ts";

/**
 * Renders the verdict as a self-contained page. The markup is our own, so it needs no sandboxed frame, unlike notebook
 * output.
 */
export function verdictPage({ html, text }: Verdict, subject: Task["subject"]): string {
  const title = escapeXml(subject.kind === "file" ? subject.path : subject.name);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
${pagePolicy}
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style>
body { margin: 0 auto; padding: 1rem; max-width: 72rem; font: 16px/1.5 system-ui, sans-serif; overflow-wrap: break-word; }
svg { max-width: 100%; height: auto; }
pre { white-space: pre-wrap; }
</style>
</head>
<body>
<h1>${title}</h1>
${html ?? `<pre>${escapeXml(text)}</pre>`}
</body>
</html>
`;
}

/**
 * Writes the explorer as a self-contained page. Without a path, it writes a temporary file and opens it in the browser.
 */
export async function writeExplorer(data: ExplorerData, path: string | true): Promise<void> {
  const file = path === true ? join(await mkdtemp(join(tmpdir(), "paxoslab-")), "explorer.html") : path;
  const outputs = [
    {
      output_type: "display_data" as const,
      data: { "text/html": explorerHtml(data), "text/plain": explorerText(data) },
      metadata: {},
    },
  ];
  const cell = { cell_type: "code" as const, metadata: {}, source: "", execution_count: null, outputs };
  const notebook = { cells: [cell], metadata: {}, nbformat: 4 as const, nbformat_minor: 4 };
  const page = await renderHtml(notebook, { fallbackTitle: data.title });
  await writeOutputFile(file, page, verifyExitCode.file, writeFile);
  // If no browser can be launched, the user can still open the file.
  if (path === true) await open(file).catch(() => undefined);
}
