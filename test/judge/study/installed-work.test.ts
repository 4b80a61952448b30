import { mkdirSync } from "node:fs";
import { join } from "node:path";
import envPaths from "env-paths";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { defaultWorkFolder } from "../../../src/judge/study/folders.ts";
import { folderOfTest } from "../../support/folders.ts";

// A folder without `.git`, like that of an installed package.
vi.mock("../../../src/judge/study/package-root.ts", () => ({ packageRoot: import.meta.dirname }));

const usualFolder = () => join(envPaths("paxoslab", { suffix: "" }).data, "work");

beforeEach(() => {
  const before = process.cwd();
  process.chdir(folderOfTest());
  vi.stubEnv("PAXOSLAB_WORK", "");
  onTestFinished(() => {
    process.chdir(before);
    vi.unstubAllEnvs();
  });
});

it("defaultWorkFolder finds the work that an earlier release stored under a relative XDG_DATA_HOME", () => {
  vi.stubEnv("XDG_DATA_HOME", "data");
  mkdirSync("data/paxoslab/work", { recursive: true });
  expect(defaultWorkFolder()).toBe(join(process.cwd(), "data/paxoslab/work"));
});

it("defaultWorkFolder ignores a relative XDG_DATA_HOME that holds no work", () => {
  vi.stubEnv("XDG_DATA_HOME", "");
  const usual = usualFolder();
  vi.stubEnv("XDG_DATA_HOME", "data");
  expect(defaultWorkFolder()).toBe(usual);
});

it("defaultWorkFolder does not take the work of a clone in the current folder", () => {
  vi.stubEnv("XDG_DATA_HOME", "");
  mkdirSync("paxoslab/work", { recursive: true });
  expect(defaultWorkFolder()).toBe(usualFolder());
});
