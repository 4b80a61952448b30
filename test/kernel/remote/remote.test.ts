import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { FetchedModules } from "../../../src/kernel/remote/fetched.ts";
import { type Npm, RemotePackages, isInRange } from "../../../src/kernel/remote/packages.ts";
import { parsePackageSpecifier, type RemotePackage } from "../../../src/kernel/remote/specifier.ts";
import { typesOfPackage } from "../../../src/kernel/remote/remote-imports.ts";
import { folderOfSuite, folderOfTest, writeFiles } from "../../support/folders.ts";

const folder = folderOfSuite();

const packageIn = (specifier: string): RemotePackage => {
  const found = parsePackageSpecifier(specifier);
  if (!found) throw new Error(specifier);
  return found;
};

it.each([
  ["npm:react", "react", "", "react"],
  ["npm:react@18/jsx-runtime", "react", "18", "react/jsx-runtime"],
  ["npm:/@scope/a.b@^1.2/c/d", "@scope/a.b", "^1.2", "@scope/a.b/c/d"],
  ["jsr:@std/assert@1/equals", "@jsr/std__assert", "1", "@jsr/std__assert/equals"],
])("parsePackageSpecifier parses %s", (specifier, name, range, installed) => {
  expect(parsePackageSpecifier(specifier)).toMatchObject({ name, range, installed });
});

it("parsePackageSpecifier rejects path traversal", () => {
  expect(parsePackageSpecifier("npm:../../etc")).toBeUndefined();
  expect(parsePackageSpecifier("npm:..")).toBeUndefined();
});

it.each([
  ["18.3.1", "18", true],
  ["18.3.1", "18.2", false],
  ["18.3.1", "^18.2.5", true],
  ["18.3.1", "~18.2", false],
  ["18.3.1", "~18", true],
  ["0.2.9", "^0.2.3", true],
  ["0.3.0", "^0.2.3", false],
  ["19.0.0", "^18", false],
  ["18.3.1", "18.3.1", true],
  ["18.1.0", "^18.3", false],
  ["18.3.1", ">=16 <19", undefined],
])("isInRange(%s, %s) is %s", (version, range, fits) => {
  expect(isInRange(version, range)).toBe(fits);
});

/** Installs the version that a range begins with, except into a folder with another react. */
function npmThat(calls: string[]): Npm {
  return async ([command, ...names], room) => {
    if (command !== "install") return { output: "undefined" };
    calls.push(names.join(" "));
    for (const each of names) {
      const [, name = "", range = "1"] = /^(.[^@]*)@?(.*)$/.exec(each) ?? [];
      const path = join(room, "node_modules", name);
      mkdirSync(path, { recursive: true });
      writeFileSync(
        join(path, "package.json"),
        JSON.stringify({ version: `${range || 1}.0.0`, types: "a.d.ts" }),
      );
    }
    return { output: "" };
  };
}

describe("RemotePackages", () => {
  it("installs packages once, in one npm call, and keeps different versions apart", async () => {
    const calls: string[] = [];
    const packages = new RemotePackages(folder, { run: npmThat(calls), store: join(folder, "store") });
    const [react, dom, older] = ["npm:react@18", "npm:react-dom@18", "npm:react@17"].map(packageIn);
    if (!react || !dom || !older) throw new Error("three packages");
    await packages.install([react, dom]);
    await packages.install([react]);
    expect(packages.find(react)).toBe(packages.find(dom));
    expect(packages.find(packageIn("npm:react"))).toBe(packages.find(react));
    expect(packages.find(older)).toBeUndefined();
    await packages.install([older]);
    expect(packages.find(older)).not.toBe(packages.find(react));
    expect(calls).toEqual(["react@18 react-dom@18", "react@17"]);
  });

  it("prefers a matching version from the notebook's project", async () => {
    const project = join(folder, "project");
    const own = join(project, "node_modules", "react");
    mkdirSync(own, { recursive: true });
    writeFileSync(join(own, "package.json"), `{ "version": "18.2.0" }`);
    const packages = new RemotePackages(join(project, "notebooks"), { store: join(folder, "store") });
    expect(packages.find(packageIn("npm:react@18"))).toBe(project);
    expect(packages.find(packageIn("npm:react@19"))).toBeUndefined();
  });
});

describe("the type declarations of an npm: import", () => {
  const typesIn = (
    manifest: object,
    files: Readonly<Record<string, string>>,
    specifier: string,
  ): string | undefined => {
    const room = folderOfTest();
    writeFiles(join(room, "node_modules"), { "lib/package.json": JSON.stringify(manifest), ...files });
    return typesOfPackage(packageIn(specifier), room)?.text;
  };

  it("come from the package itself or from @types", () => {
    const module = `export * from "lib"; export { default } from "lib";`;
    expect(typesIn({ types: "a.d.ts" }, { "lib/a.d.ts": "export {}" }, "npm:lib@1")).toBe(module);
    const exports = { ".": { import: "./main.js" } };
    expect(typesIn({ exports }, { "lib/main.d.ts": "export {}" }, "npm:lib")).toBe(module);
    const separate = {
      "@types/lib/package.json": "{}",
      "@types/lib/sub.d.ts": "declare const a: 1; export = a;",
    };
    expect(typesIn({}, separate, "npm:lib/sub")).toBe(`import all = require("lib/sub"); export = all;`);
  });

  it("are not generated for an untyped package", () => {
    expect(typesIn({ main: "main.js" }, { "lib/main.js": "" }, "npm:lib")).toBeUndefined();
  });
});

describe("remote imports when the network fails", () => {
  it("RemotePackages reports the package, the unreachable registry and what to do", async () => {
    const run: Npm = async () => ({
      output: "",
      failure: { code: "ENOTFOUND", summary: "request to https://registry.example/left failed" },
    });
    const packages = new RemotePackages(folder, { run, store: join(folder, "empty") });
    await expect(packages.install([packageIn("npm:left@1")])).rejects.toThrow(
      `"npm:left@1" has not been downloaded yet, and https://registry.example cannot be reached (ENOTFOUND). ` +
        "Connect to the network and run the cell again; after that, it works offline.",
    );
  });

  it.each([
    ["answers 503", () => new Response("", { status: 503 }), "responded with status 503. Try again later."],
    [
      "breaks off",
      () => new Response(new ReadableStream({ pull: (body) => body.error(new TypeError("terminated")) })),
      "terminated",
    ],
  ])(
    "FetchedModules retries once if the server %s, then throws ImportError",
    async (name, failure, sentence) => {
      const url = "https://modules.example/a.ts";
      const answers = [failure(), failure(), failure(), new Response("")];
      const get = async (): Promise<Response> =>
        Object.defineProperty(answers.shift()!, "url", { value: url });
      const modules = new FetchedModules({ fetch: get, store: join(folder, name) });
      await expect(modules.fetch([url])).rejects.toMatchObject({
        name: "ImportError",
        message: expect.stringContaining(sentence) as unknown,
      });
      await expect(modules.fetch([url])).resolves.toEqual([]);
    },
  );

  it("FetchedModules serves a previously fetched module from its cache", async () => {
    const store = join(folder, "offline");
    const url = "https://modules.example/a.ts?v=1";
    const answer = Object.defineProperty(new Response("export const a = 1;"), "url", { value: url });
    await new FetchedModules({ fetch: async () => answer, store }).fetch([url]);
    const offline = async (): Promise<never> => {
      throw new TypeError("fetch failed", { cause: { code: "EAI_AGAIN" } });
    };
    const modules = new FetchedModules({ fetch: offline, store });
    await expect(modules.fetch([url])).resolves.toEqual([]);
    expect(modules.find(url)?.lang).toBe("ts");
    await expect(modules.fetch(["https://modules.example/b.ts"])).rejects.toThrowErrorMatchingInlineSnapshot(
      `[ImportError: "https://modules.example/b.ts" has not been downloaded yet, and modules.example cannot be reached (EAI_AGAIN). Connect to the network and run the cell again; after that, it works offline.]`,
    );
  });
});

it("FetchedModules aborts a download larger than 64 MB", async () => {
  const megabyte = new Uint8Array(2 ** 20);
  const endless = async () =>
    new Response(new ReadableStream({ pull: (stream) => stream.enqueue(megabyte) }));
  const modules = new FetchedModules({ fetch: endless, store: folderOfTest() });
  await expect(modules.fetch(["https://modules.example/endless.js"])).rejects.toThrow(/endless\.js .* 64 MB/);
});
