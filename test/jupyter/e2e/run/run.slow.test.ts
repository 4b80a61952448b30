import { cp, mkdir, mkdtemp, readFile, readdir, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readNotebook, writeNotebook } from "../../../../src/kernel/ipynb/index.ts";
import { codeCell, notebookOf } from "../../../kernel/ipynb/example.ts";
import { paxoslab } from "../../../support/cli.ts";
import { fails, imports, inKernel, outputsIn, printed } from "./in-kernel.ts";

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "paxoslab-run-"));
});
afterEach(async () => rm(folder, { recursive: true }));

inKernel("paxoslab");

describe("in paxoslab run, a cell's background task", () => {
  async function run(sources: readonly string[], tags: readonly string[] = []) {
    const path = join(folder, "late.ipynb");
    const cells = sources.map((source, index) => ({
      cell_type: "code",
      source,
      metadata: { tags: index === 0 ? tags : [] },
      outputs: [],
      execution_count: null,
    }));
    await writeFile(path, JSON.stringify({ nbformat: 4, nbformat_minor: 4, metadata: {}, cells }));
    const result = await paxoslab("run", path, "--out", join(folder, "out"));
    return { ...result, outputs: await outputsIn(join(folder, "out", "late.ipynb")) };
  }
  const later = (action: string) => [
    `const gate = Promise.withResolvers<void>(); void gate.promise.then(() => { ${action} });`,
    "gate.resolve(); await new Promise((resolve) => setTimeout(resolve));",
    'console.log("last")',
  ];

  it("prints into that cell", async () => {
    const { code, outputs } = await run(later('console.log("late")'));
    expect([code, outputs]).toEqual([0, [[printed("late\n")], [], [printed("last\n")]]]);
  });

  it("fails that cell if it throws, unless the cell is tagged raises-exception", async () => {
    const throwing = later('throw new Error("no quorum")');
    const { code, stderr, outputs } = await run(throwing);
    expect([code, outputs.at(-1)]).toEqual([1, []]);
    expect(stderr).toMatch(/no quorum/);
    expect(stderr).toMatch(/cell 1 of 3 failed/);
    expect((await run(throwing, ["raises-exception"])).code).toBe(0);
  });

  it("fails the last cell if it is a promise that has already been rejected", async () => {
    const { code, stderr } = await run(['void Promise.reject(new Error("no quorum"));']);
    expect([code, stderr]).toEqual([1, expect.stringContaining("no quorum")]);
  });
});

describe("paxoslab run", () => {
  it("continues with --allow-errors, and removes tagged cells only from the page", async () => {
    const path = join(folder, "a.ipynb");
    const failing = codeCell('throw new Error("no quorum")', [], ["remove-cell"]);
    await writeNotebook(path, notebookOf(failing, codeCell('console.log("last")')));
    const { code, stdout } = await paxoslab("run", path, "--allow-errors", "--in-place", "--html");
    expect([code, stdout]).toEqual([0, expect.stringContaining("(1 failed)")]);
    expect(await outputsIn(path)).toMatchObject([[{ output_type: "error" }], [printed("last\n")]]);
    expect(await readFile(join(folder, "a.html"), "utf8")).not.toContain("no quorum");
  });

  it("writes only the page with --no-execute, and needs no kernel for it", async () => {
    const path = join(folder, "a.ipynb");
    const text = JSON.stringify(
      notebookOf(codeCell("vote()", [{ output_type: "stream", name: "stdout", text: "3 votes" }])),
    );
    await writeFile(path, text);
    const { code } = await paxoslab("run", path, "--no-execute", "--in-place", "--html", "--kernel=none");
    expect([code, await readFile(path, "utf8")]).toEqual([0, text]);
    expect(await readFile(join(folder, "a.html"), "utf8")).toContain("3 votes");
  });

  it("exits with 3 for a missing file, a folder without notebooks or an unwritable --out", async () => {
    const missing = await paxoslab("run", join(folder, "a.ipynb"));
    expect(missing).toMatchObject({
      code: 3,
      stderr: `paxoslab: File not found: ${join(folder, "a.ipynb")}\n`,
    });
    expect(await paxoslab("run", folder)).toMatchObject({ code: 3 });
    await writeFile(join(folder, "file"), "");
    const blocked = await paxoslab("run", imports, "--out", join(folder, "file"));
    expect(blocked.code).toBe(3);
    expect(blocked.stderr).toContain("cannot be written: a file with that name already exists.");
  });

  it("exits with 4 for a file that is not a notebook", async () => {
    const path = join(folder, "a.ipynb");
    await writeFile(path, "{");
    expect(await paxoslab("run", path)).toMatchObject({
      code: 4,
      stderr: `paxoslab: ${path} is not valid JSON: close brace expected at line 1, column 2.\n`,
    });
  });

  it("exits with 5 for an unknown kernel, and lists the available ones", async () => {
    const run = await paxoslab("run", imports, "--kernel", "python9");
    expect(run.code).toBe(5);
    expect(run.stderr).toMatch(
      /^paxoslab: There is no kernel named "python9"\. Available kernels: .*paxoslab/,
    );
  });

  it("exits with 6 for a kernel that does not start", async () => {
    const kernels = join(folder, "kernels", "broken");
    await mkdir(kernels, { recursive: true });
    const spec = {
      argv: [process.execPath, "-e", "throw new Error('out of order')"],
      display_name: "B",
      language: "x",
    };
    await writeFile(join(kernels, "kernel.json"), JSON.stringify(spec));
    const before = process.env["JUPYTER_PATH"];
    process.env["JUPYTER_PATH"] = folder;
    const run = await paxoslab("run", imports, "--kernel", "broken");
    if (before === undefined) delete process.env["JUPYTER_PATH"];
    else process.env["JUPYTER_PATH"] = before;
    expect(run.code).toBe(6);
    expect(run.stderr).toContain('paxoslab: The kernel "broken" did not start');
    expect(run.stderr).toContain("out of order");
  });
});

describe("paxoslab run with several notebooks", () => {
  it("accepts an unexpanded glob pattern and a folder", async () => {
    await cp(imports, join(folder, "imports.ipynb"));
    const run = await paxoslab("run", join(folder, "*.ipynb"), folder);
    expect(run.stdout).toContain("imports.ipynb  1 cell ran in");
  });

  it("continues after a failure, and exits with the code of the first one", async () => {
    const missing = join(folder, "missing.ipynb");
    const run = await paxoslab("run", missing, fails, imports);
    expect(run.code).toBe(3);
    expect(run.stdout).toContain("imports.ipynb  1 cell ran in");
    expect(run.stdout).toMatch(
      /\n1 of 3 notebooks ran to the end\.\n  .*missing\.ipynb: File not found: .*\n  .*fails\.ipynb: cell 4 of 5 failed\n$/,
    );
  });
});

describe("the input notebooks of paxoslab run", () => {
  it("are not overwritten by --out, even through a symlink", async () => {
    const copy = join(folder, "imports.ipynb");
    await cp(imports, copy);
    const linked = join(folder, "linked");
    await symlink(folder, linked, "junction");
    for (const out of [folder, linked]) {
      const run = await paxoslab("run", copy, "--out", out);
      expect(run.code).toBe(2);
      expect(run.stderr).toContain(
        "imports.ipynb is one of the inputs, and would be overwritten. Choose another --out folder, or use --in-place",
      );
    }
    expect(await readFile(copy, "utf8")).toBe(await readFile(imports, "utf8"));
  });

  it("take their outputs with --in-place, and nothing else changes", async () => {
    const path = join(folder, "plain.ipynb");
    const cell = { cell_type: "code", id: "a", metadata: {}, source: 'console.log("hi");' };
    const notebook = { nbformat: 4, nbformat_minor: 5, metadata: { by: "us" } };
    const withCell = (results: object): object => ({ ...notebook, cells: [{ ...cell, ...results }] });
    await writeFile(path, JSON.stringify(withCell({ execution_count: null, outputs: [] })));
    const run = await paxoslab("run", path, "--in-place");
    expect(run).toMatchObject({ code: 0, stderr: "" });
    expect(await readNotebook(path)).toEqual(withCell({ execution_count: 1, outputs: [printed("hi\n")] }));
    expect(await readdir(folder)).toEqual(["plain.ipynb"]);
  });
});

it("paxoslab run -p sets parameters and records them in the output notebook", async () => {
  const path = join(folder, "votes.ipynb");
  const cell = { cell_type: "code", metadata: {}, execution_count: null, outputs: [] };
  const defaults = {
    ...cell,
    id: "a",
    metadata: { tags: ["parameters"] },
    source: "const n = 3, ward = 'A';",
  };
  const cells = [defaults, { ...cell, id: "b", source: "console.log(ward, n + 1);" }];
  await writeFile(path, JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells }));
  const run = await paxoslab("run", path, "-p", "n=5", "--parameter", "ward=7", "--in-place");
  expect(run).toMatchObject({ code: 0, stderr: "" });
  const { cells: ran } = await readNotebook(path);
  expect(ran.map(({ source }) => source)[1]).toBe(
    `// Parameters\nconst n: number = 5;\nconst ward: string = "7";`,
  );
  expect(ran.at(-1)).toMatchObject({ outputs: [printed("7 6\n")] });
});

describe("bad usage exits with 2 and a message", () => {
  it.each([
    [["run"], "missing required argument 'file'"],
    [["run", "a.ipynb", "--htlm"], "unknown option '--htlm'; did you mean --html?"],
    [["run", "a.ipynb", "--timeout", "soon"], "Expected a number of seconds greater than 0"],
    [["run", "a.ipynb", "-p", "5"], "Expected a name and a value, for example n=5."],
    [["run", "a.ipynb", "--html"], "--html needs an output location"],
    [["run", "a.ipynb", "--in-place", "--out", "b"], "cannot be used with option '--out <dir>'"],
    [["run", "a/x.ipynb", "b/x.ipynb", "--out", "c"], "would both be written to c/x.ipynb"],
    [["rnu"], "unknown command 'rnu'; did you mean run?"],
  ])("%j", async (args, sentence) => {
    const run = await paxoslab(...args);
    expect(run).toMatchObject({ code: 2, stdout: "" });
    expect(run.stderr).toMatch(/^paxoslab: [^\n]+\n$/);
    expect(run.stderr).toContain(sentence);
  });
});
