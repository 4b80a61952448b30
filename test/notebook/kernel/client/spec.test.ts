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
} from "../../../../src/notebook/kernel/client/index.ts";
import {
  expandVariables,
  jupyterDataDirs,
  userDataDir,
} from "../../../../src/notebook/kernel/client/spec.ts";
import { stableNodePath } from "../../../../src/notebook/runtime/stable-node.ts";
import { folderOfTest, writeFiles } from "../../../folders.ts";
import { needsPosix } from "../../../needs.ts";

let folder = "";

beforeEach(() => {
  folder = folderOfTest();
  vi.stubEnv("JUPYTER_PATH", folder);
});

afterEach(() => void vi.unstubAllEnvs());

const addSpec = (name: string, json: string) => writeFiles(folder, { [`kernels/${name}/kernel.json`]: json });

it("finds our kernel without installation, and tslab in a project that has it", async () => {
  writeFiles(folder, { "node_modules/tslab/package.json": "{}" });
  vi.spyOn(process, "cwd").mockReturnValue(folder);
  const specs = await findKernelSpecs();
  vi.restoreAllMocks();
  expect(specs.find(({ name }) => name === "paxoslab")?.interruptMode).toBe("message");
  expect(specs.find(({ name }) => name === "tslab")?.argv).toContain("{connection_file}");
});

it("kernels that Jupyter knows are found, names in any case", async () => {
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

it("variables in a specification's env are filled in, as Jupyter does it", () => {
  const set: Readonly<Record<string, string>> = { HOME: "/home/a", N: "3" };
  const env = { A: "${HOME}/bin:$N", B: "${NOWHERE} $NOWHERE", C: "$$HOME costs $5", D: "${HOME" };
  expect(expandVariables(env, (name) => set[name])).toEqual({
    A: "/home/a/bin:3",
    B: "${NOWHERE} $NOWHERE",
    C: "$HOME costs $5",
    D: "${HOME",
  });
});

it("an unknown name is answered with the known ones, and with what could not be read", async () => {
  addSpec("broken", `{"argv": "not a list"}`);
  const failure = findKernelSpec("broken");
  await expect(failure).rejects.toBeInstanceOf(KernelNotFoundError);
  await expect(failure).rejects.toThrow(/no kernel named "broken".*paxoslab.*argv must be a list/s);
});

it("install writes a specification that Jupyter can use, uninstall removes it", async () => {
  const target = { kind: "prefix", prefix: folder } as const;
  const written = await installKernelSpec(target);
  expect(written).toBe(join(folder, "share", "jupyter", "kernels", "paxoslab"));
  expect(JSON.parse(await readFile(join(written, "kernel.json"), "utf8"))).toMatchObject({
    argv: [stableNodePath(written), expect.stringMatching(/kernel\/main\.ts$/), "{connection_file}"],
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

describe("folders of Jupyter's data", needsPosix, () => {
  const system = ["/usr/local/share/jupyter", "/usr/share/jupyter"];

  it("JUPYTER_PATH comes first, the system's last", () => {
    const env = { ...user, JUPYTER_PATH: ["/a", "", "/b"].join(delimiter) };
    expect(jupyterDataDirs(env)).toEqual(["/a", "/b", "/user", ...system]);
  });

  it.each([
    ["its own environment before the user's", { VIRTUAL_ENV: prefix }, true],
    ["an environment of conda's too", { CONDA_PREFIX: prefix, CONDA_DEFAULT_ENV: "paxos" }, true],
    ["but not conda's base", { CONDA_PREFIX: prefix, CONDA_DEFAULT_ENV: "base" }, false],
    ["nor if it is told otherwise", { VIRTUAL_ENV: prefix, JUPYTER_PREFER_ENV_PATH: "off" }, false],
    ["base if it is told to", { CONDA_PREFIX: prefix, JUPYTER_PREFER_ENV_PATH: "1" }, true],
  ])("Jupyter takes %s", (_, env, isFirst) => {
    const [first, second] = isFirst ? [ofEnvironment, "/user"] : ["/user", ofEnvironment];
    expect(jupyterDataDirs({ ...user, ...env })).toEqual([first, second, ...system]);
  });
});

it("an empty variable counts as not set", () => {
  const empty = { JUPYTER_DATA_DIR: "", XDG_DATA_HOME: "", APPDATA: "", VIRTUAL_ENV: "", CONDA_PREFIX: "" };
  expect(userDataDir(empty)).toContain(homedir());
  expect(userDataDir(empty)).toBe(userDataDir({}));
  expect(jupyterDataDirs(empty)).toEqual(jupyterDataDirs({}));
});

it("on Windows, the folder that every user can write to counts only on request", () => {
  const env = { ...user, PROGRAMDATA: "/all", APPDATA: "/mine" };
  const own = ["/user", join("/mine", "Python", "share", "jupyter")];
  expect(jupyterDataDirs(env, "win32")).toEqual(own);
  expect(jupyterDataDirs({ ...env, JUPYTER_USE_PROGRAMDATA: "1" }, "win32")).toEqual([
    ...own,
    join("/all", "jupyter"),
  ]);
});
