/** Which APIs one of the oldest supported browsers lacks, according to MDN's compatibility data. */
import { createRequire } from "node:module";
import type { CompatData, CompatStatement, Identifier } from "@mdn/browser-compat-data";
import { oldestBrowsers } from "../../../../src/platform/browsers/index.ts";

const data = createRequire(import.meta.url)("@mdn/browser-compat-data") as CompatData;

/** An API by MDN's name, such as `Set.union`, and the oldest supported browsers that lack it. */
export interface Gap {
  readonly api: string;
  readonly missingIn: readonly string[];
}

/** By global name (`AsyncDisposableStack`) or by member of a global (`Promise.try`, `navigator.share`). */
export const missingGlobals = new Map<string, Gap>();

/** By method name, for names that no supported class has, so that a call shows its meaning without types. */
export const missingMethods = new Map<string, Gap>();

/** By method name. Arrays have most of these too, so they count only where the receiver is known to be an iterator. */
export const missingIteratorMethods = new Map<string, Gap>();

/** The classes whose only instance is a global. An empty name stands for the global object. */
const instances: Readonly<Record<string, string>> = {
  Window: "",
  WorkerGlobalScope: "",
  Document: "document",
  Navigator: "navigator",
  Crypto: "crypto",
  Performance: "performance",
  console: "console",
};

function gapOf(api: string, { support }: CompatStatement): Gap | undefined {
  const missingIn = Object.entries(oldestBrowsers).flatMap(([browser, oldest]) => {
    const isSupported = [support[browser as keyof typeof oldestBrowsers] ?? []]
      .flat()
      .filter(({ flags, prefix, alternative_name: otherName }) => !flags && !prefix && !otherName)
      .some(
        ({ version_added: added, version_removed: removed }) =>
          added !== false && isAtMost(added, oldest) && !(removed && isAtMost(removed, oldest)),
      );
    return isSupported ? [] : `${browser} ${oldest}`;
  });
  return missingIn.length > 0 ? { api, missingIn } : undefined;
}

/** MDN writes "≤18" for an unknown earlier version, and "preview", which sorts last, for an unreleased one. */
const isAtMost = (version: string, limit: string): boolean =>
  version.replace("≤", "").localeCompare(limit, "en", { numeric: true }) <= 0;

/** Names with an underscore describe a behaviour or an event, except for the suffix of static members. */
const membersOf = (owner: Identifier): readonly (readonly [string, Identifier])[] =>
  Object.entries(owner).filter(([name]) => /^[a-z\d]+(?:_static)?$/i.test(name)) as [string, Identifier][];

const supportedMethods = new Set<string>();

function addMembers(owner: string, members: Identifier, isLanguage: boolean): void {
  for (const [key, member] of membersOf(members)) {
    if (key === owner || !member.__compat) continue;
    const name = key.replace("_static", "");
    const gap = gapOf(`${owner}.${name}`, member.__compat);
    // For the language, only the address of the specification tells methods from static members.
    const isStatic = isLanguage
      ? !/prototype/.test(String(member.__compat.spec_url ?? "prototype"))
      : key !== name;
    if (!gap) {
      if (!isStatic) supportedMethods.add(name);
    } else if (owner in instances) {
      missingGlobals.set(instances[owner] === "" ? name : `${instances[owner]}.${name}`, gap);
    } else {
      if (isStatic || isLanguage) missingGlobals.set(gap.api, gap);
      if (!isStatic && !missingMethods.has(name)) missingMethods.set(name, gap);
      if (!isStatic && owner === "Iterator") missingIteratorMethods.set(name, gap);
    }
  }
  // Namespaces such as Intl and WebAssembly contain classes.
  for (const [name, inner] of membersOf(members))
    if (name !== owner && /^[A-Z][a-z]/.test(name) && inner.__compat && !gapOf(name, inner.__compat))
      addMembers(name, inner, isLanguage);
}

const builtins = Object.assign({}, data.javascript["builtins"], { WebAssembly: data.webassembly["api"] });
for (const [group, isLanguage] of [
  [builtins, true],
  [data.api, false],
] as const) {
  for (const [name, members] of membersOf(group)) {
    const gap = members.__compat && gapOf(name, members.__compat);
    // Code can hardly get an instance of a missing class without naming the class or another missing API.
    if (gap) missingGlobals.set(name, gap);
    else addMembers(name, members, isLanguage && name !== "WebAssembly");
  }
}
for (const name of supportedMethods) missingMethods.delete(name);
