import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";

// What `npm ci` installs on each platform, read from the lock file: npm skips packages whose `os` or `cpu` is another.

interface Locked {
  readonly os?: readonly string[];
  readonly cpu?: readonly string[];
  readonly bin?: Readonly<Record<string, string>>;
  readonly engines?: { readonly node?: string };
  readonly libc?: readonly string[];
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const locked = (JSON.parse(read("package-lock.json")) as { packages: Record<string, Locked> }).packages;

const platforms = ["darwin-arm64", "darwin-x64", "linux-arm64", "linux-x64", "win32-arm64", "win32-x64"];

/** The optional dependencies of each package that exist for some platforms only: one family of native parts each. */
const families = Object.entries(locked).flatMap(([path, { optionalDependencies = {} }]) => {
  // On some platforms, sharp's library is a package of its own beside its native part.
  const members = Object.keys(optionalDependencies).filter(
    (name) => locked[`node_modules/${name}`]?.os && !name.includes("libvips"),
  );
  const name = path.replace("node_modules/", "") || "paxoslab";
  return members.length > 1 ? [{ name, members }] : [];
});

function isFor(platform: string, name: string): boolean {
  const [os, cpu] = platform.split("-") as [string, string];
  const { os: systems = [os], cpu: processors = [cpu], libc = ["glibc"] } = locked[`node_modules/${name}`]!;
  return systems.includes(os) && processors.includes(cpu) && libc.includes("glibc");
}

describe.each(platforms)("on %s", (platform) => {
  // Vite's native packages are extras for macOS and Windows.
  it.each(families.filter(({ name }) => name !== "vite"))(
    "$name has a native binary package",
    ({ members }) => {
      expect(members.filter((name) => isFor(platform, name))).toHaveLength(1);
    },
  );

  it("ZeroMQ has a binary, for the tests that talk to the kernel with it", () => {
    const addons = Object.keys(JSON.parse(read("node_modules/zeromq/build/manifest.json")) as object);
    const found = addons.map((key) => JSON.parse(key) as { os: string; arch: string });
    expect(found.map(({ os, arch }) => `${os}-${arch}`)).toContain(platform);
  });
});

it("no production dependency has an install script", () => {
  const scripts = Object.values(locked).filter((entry) => "hasInstallScript" in entry);
  expect(scripts).not.toEqual([]);
  expect(scripts.filter((entry) => !("dev" in entry))).toEqual([]);
});

it("no dependency installs a command called node", () => {
  expect(Object.keys(locked).filter((path) => locked[path]!.bin?.["node"] !== undefined)).toEqual([]);
});

it("native dependencies allow Node 26.0, so that npm does not silently skip them", () => {
  const ranges = Object.values(locked).flatMap(({ os, cpu, engines }) =>
    os && cpu?.[0] !== "ia32" && engines?.node ? [engines.node] : [],
  );
  const admitsNode26 = (range: string): boolean =>
    [...range.matchAll(/(\^|>=) ?(\d+)(?:\.(\d+))?/g)].some(([, operator, major, minor = "0"]) =>
      Number(major) === 26 ? Number(minor) === 0 : operator === ">=" && Number(major) < 26,
    );
  expect(ranges).not.toEqual([]);
  expect(ranges.filter((range) => !admitsNode26(range))).toEqual([]);
});
