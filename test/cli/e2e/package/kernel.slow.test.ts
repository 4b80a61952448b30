import { execFile } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { fillKernelPackage } from "../../../../dev/kernel-package.ts";
import { root } from "../../../../dev/places.ts";
import whole from "../../../../package.json" with { type: "json" };
import manifest from "../../../../packages/kernel/package.json" with { type: "json" };
import { python, whyNoPython } from "../../../support/python.ts";
import { needs } from "../../../support/needs.ts";
import { chartExamples } from "../../../kernel/e2e/chart-examples.ts";
import { newSession } from "../../../kernel/e2e/session.ts";
import { type KernelSpec } from "../../../../src/kernel/client/index.ts";

const run = promisify(execFile);

/** The package far from this repository, with nothing beside it but the dependencies that it names. */
let folder = "";
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "kernel-package-"));
  cpSync(join(root, "packages/kernel/package.json"), join(folder, "package.json"));
  fillKernelPackage(folder);
  for (const name of [...Object.keys(manifest.dependencies), "@esbuild"]) {
    const link = join(folder, "node_modules", name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(root, "node_modules", name), link, "junction");
  }
});
afterAll(() => rmSync(folder, { recursive: true, maxRetries: 5 }));

const command = async (...args: string[]) =>
  run(process.execPath, [join(folder, manifest.bin["paxoslab-kernel"]), ...args]);

it("the kernel package has the same version and dependency versions as paxoslab", async () => {
  expect(manifest.version).toBe(whole.version);
  expect(whole.dependencies).toMatchObject(manifest.dependencies);
  expect(whole.optionalDependencies).toMatchObject(manifest.optionalDependencies);
  expect((await command("--version")).stdout.trim().split("+")[0]).toBe(whole.version);
});

it("the kernel package's CLI rejects an unknown command", async () => {
  await expect(command("lab")).rejects.toMatchObject({ code: 2, stderr: expect.stringContaining("lab") });
});

/** Prints what Jupyter's own client gets for each cell: its result, or its error. */
const jupyter = `
import sys, json, nbclient
from nbformat.v4 import new_notebook, new_code_cell
notebook = new_notebook(cells=[new_code_cell(code) for code in sys.argv[1:]])
nbclient.NotebookClient(notebook, kernel_name="paxoslab", allow_errors=True).execute()
last = [cell.outputs[-1] for cell in notebook.cells]
print(json.dumps([one.get("evalue") or one["data"]["text/plain"] for one in last]))
`;

/** Each cell needs other files of the package. */
const cells = {
  "const primes: number[] = [2, 3, 5, 7]; primes.reduce((product, prime) => product * prime)": "210",
  "const word: string = 3": "Type 'number' is not assignable to type 'string'",
  "const shown: number = html`<b>bold</b>`": "is not assignable to type 'number'",
  "const same = <T,>(value: T, _: unknown) => value; @same class Decorated {}; Decorated.name": "Decorated",
  'import { display as old } from "tslab"; typeof old.html': "function",
  'import { sep } from "node:path"; Deno.cwd().includes(sep)': "true",
  'import "paxoslab/core"': "install paxoslab.tgz from a release",
};

it(
  "the kernel package installs a kernel that runs and type-checks cells in Jupyter",
  needs(whyNoPython("nbclient")),
  async () => {
    await command("install", "--prefix", folder, "--types", "error");
    const data = join(folder, "share/jupyter");
    expect(readFileSync(join(data, "kernels/paxoslab/kernel.json"), "utf8")).toContain("kernel-package-");
    const { stdout } = await run(python, ["-c", jupyter, ...Object.keys(cells)], {
      cwd: data,
      env: { ...process.env, JUPYTER_PATH: data },
    });
    expect(JSON.parse(stdout)).toEqual(Object.values(cells).map((text) => expect.stringContaining(text)));
  },
);

it("the kernel package draws the manual's dependency-free charts for JupyterLab in under 1 MB", async () => {
  const prefix = join(folder, "charts");
  await command("install", "--prefix", prefix);
  const spec = JSON.parse(
    readFileSync(join(prefix, "share/jupyter/kernels/paxoslab/kernel.json"), "utf8"),
  ) as KernelSpec;
  const session = await newSession({ spec });
  const bundles = [];
  for (const code of chartExamples.filter((example) => !example.startsWith("%npm")))
    bundles.push((await session.run(code)).shown.at(-1)?.[1]);
  expect(bundles).toMatchObject([
    { "application/vnd.vegalite.v5+json": { mark: "bar" } },
    { "text/html": expect.stringContaining("paxoslabPlotly") },
    { "image/svg+xml": expect.stringContaining("<circle") },
  ]);
  expect(JSON.stringify(bundles).length).toBeLessThan(1_000_000);
});
