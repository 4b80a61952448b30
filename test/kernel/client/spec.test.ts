import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join, delimiter } from "node:path";
import { afterEach, beforeEach, expect, it, vi, describe } from "vitest";
import {
  findKernelSpec,
  findKernelSpecs,
  installKernelSpec,
  KernelNotFoundError,
  uninstallKernelSpec,
} from "../../../src/kernel/client/index.ts";
import { expandVariables, jupyterDataDirs, userDataDir } from "../../../src/kernel/client/spec.ts";
import { stableNodePath } from "../../../src/platform/runtime/stable-node.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { needsPosix } from "../../support/needs.ts";

let folder = "";

beforeEach(() => {
  folder = folderOfTest();
  vi.stubEnv("JUPYTER_PATH", folder);
});

afterEach(() => void vi.unstubAllEnvs());

const addSpec = (name: string, json: string) => writeFiles(folder, { [`kernels/${name}/kernel.json`]: json });

it("findKernelSpecs finds the paxoslab kernel without installation, and a project's tslab", async () => {
  writeFiles(folder, { "node_modules/tslab/package.json": "{}" });
  vi.spyOn(process, "cwd").mockReturnValue(folder);
  const specs = await findKernelSpecs();
  vi.restoreAllMocks();
  expect(specs.find(({ name }) => name === "paxoslab")?.interruptMode).toBe("message");
  expect(specs.find(({ name }) => name === "tslab")?.argv).toContain("{connection_file}");
});

it("findKernelSpec finds an installed Jupyter kernel, ignoring case", async () => {
  addSpec("MyKernel", `{"argv": ["my", "{connection_file}"], "display_name": "Mine", "language": "my"}`);
  expect(await findKernelSpec("mykernel")).toEqual({
    name: "mykernel",
    displayName: "Mine",
    language: "my",
    argv: ["my", "{connection_file}"],
    env: {},
    interruptMode: "signal",
    resourceDir: join(folder, "kernels", "MyKernel"),
  });
});

it("expandVariables substitutes variables in a kernelspec's env as Jupyter does", () => {
  const set: Readonly<Record<string, string>> = { HOME: "/home/a", N: "3" };
  const env = { A: "${HOME}/bin:$N", B: "${NOWHERE} $NOWHERE", C: "$$HOME costs $5", D: "${HOME" };
  expect(expandVariables(env, (name) => set[name])).toEqual({
    A: "/home/a/bin:3",
    B: "${NOWHERE} $NOWHERE",
    C: "$HOME costs $5",
    D: "${HOME",
  });
});

it("findKernelSpec lists available kernels and invalid kernelspecs when a name is not found", async () => {
  addSpec("broken", `{"argv": "not a list"}`);
  const failure = findKernelSpec("broken");
  await expect(failure).rejects.toBeInstanceOf(KernelNotFoundError);
  await expect(failure).rejects.toThrow(/no kernel named "broken".*paxoslab.*argv must be a list/s);
});

it("installKernelSpec writes kernel.json, and uninstallKernelSpec removes it", async () => {
  const target = { kind: "prefix", prefix: folder } as const;
  const written = await installKernelSpec(target);
  expect(written).toBe(join(folder, "share", "jupyter", "kernels", "paxoslab"));
  expect(JSON.parse(await readFile(join(written, "kernel.json"), "utf8"))).toMatchObject({
    argv: [stableNodePath(), expect.stringMatching(/kernel[\\/]main\.ts$/), "{connection_file}"],
    interrupt_mode: "message",
    language: "typescript",
  });
  await installKernelSpec(target, { types: "warn" });
  expect(JSON.parse(await readFile(join(written, "kernel.json"), "utf8"))).toMatchObject({
    env: { PAXOSLAB_KERNEL_TYPES: "warn" },
  });
  expect(await uninstallKernelSpec(target)).toBe(written);
  expect(await uninstallKernelSpec(target)).toBeUndefined();
});

/** An environment of this user's. */
const prefix = import.meta.dirname;
const ofEnvironment = join(prefix, "share", "jupyter");
const user = { JUPYTER_DATA_DIR: "/user" };

describe("jupyterDataDirs", needsPosix, () => {
  const system = ["/usr/local/share/jupyter", "/usr/share/jupyter"];

  it("lists JUPYTER_PATH first and the system folders last", () => {
    const env = { ...user, JUPYTER_PATH: ["/a", "", "/b"].join(delimiter) };
    expect(jupyterDataDirs(env)).toEqual(["/a", "/b", "/user", ...system]);
  });

  it.each([
    ["a virtualenv before the user's folder", { VIRTUAL_ENV: prefix }, true],
    [
      "a conda environment before the user's folder",
      { CONDA_PREFIX: prefix, CONDA_DEFAULT_ENV: "paxos" },
      true,
    ],
    ["conda's base after the user's folder", { CONDA_PREFIX: prefix, CONDA_DEFAULT_ENV: "base" }, false],
    [
      "the user's folder first with JUPYTER_PREFER_ENV_PATH=off",
      { VIRTUAL_ENV: prefix, JUPYTER_PREFER_ENV_PATH: "off" },
      false,
    ],
    [
      "conda's base first with JUPYTER_PREFER_ENV_PATH=1",
      { CONDA_PREFIX: prefix, JUPYTER_PREFER_ENV_PATH: "1" },
      true,
    ],
  ])("puts %s", (_, env, isFirst) => {
    const [first, second] = isFirst ? [ofEnvironment, "/user"] : ["/user", ofEnvironment];
    expect(jupyterDataDirs({ ...user, ...env })).toEqual([first, second, ...system]);
  });
});

it("userDataDir and jupyterDataDirs treat an empty environment variable as unset", () => {
  const empty = { JUPYTER_DATA_DIR: "", XDG_DATA_HOME: "", APPDATA: "", VIRTUAL_ENV: "", CONDA_PREFIX: "" };
  expect(userDataDir(empty)).toContain(homedir());
  expect(userDataDir(empty)).toBe(userDataDir({}));
  expect(jupyterDataDirs(empty)).toEqual(jupyterDataDirs({}));
});

it("jupyterDataDirs includes PROGRAMDATA on Windows only with JUPYTER_USE_PROGRAMDATA", () => {
  const env = { ...user, PROGRAMDATA: "/all", APPDATA: "/mine" };
  const own = ["/user", join("/mine", "Python", "share", "jupyter")];
  expect(jupyterDataDirs(env, "win32")).toEqual(own);
  expect(jupyterDataDirs({ ...env, JUPYTER_USE_PROGRAMDATA: "1" }, "win32")).toEqual([
    ...own,
    join("/all", "jupyter"),
  ]);
});
