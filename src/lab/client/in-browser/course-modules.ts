/// <reference types="vite/types/importMeta.d.ts" />
import { isOwnSpecifier, missingEntryPoint } from "../../../text/index.ts";

/** The course's modules that work in a browser, each loaded on first import. */
const modules: Readonly<Record<string, () => Promise<object>>> = {
  paxoslab: async () => import("../../../api/index.ts"),
  "paxoslab/compare": async () => import("../../../api/compare.ts"),
  "paxoslab/core": async () => import("../../../api/core.ts"),
  "paxoslab/properties": async () => import("../../../api/properties.ts"),
  "paxoslab/sim": async () => import("../../../api/sim.ts"),
  "paxoslab/monitoring": async () => import("../../../api/monitoring.ts"),
  "paxoslab/check": async () => import("../../../api/check.ts"),
  "paxoslab/scenarios": async () => import("../../../api/scenarios.ts"),
  "paxoslab/figures": async () => import("../../../api/figures.ts"),
  "paxoslab/lessons": async () => import("../../../api/lessons.ts"),
  "paxoslab/levels": async () => import("../../../api/levels.ts"),
  "paxoslab/player": async () => import("../../../api/player.ts"),
  "paxoslab/verify": async () => import("../../../api/verify.ts"),
  "paxoslab/trial": async () => import("../../../api/trial.ts"),
  "paxoslab/experiments": async () => import("../../../api/experiments.ts"),
  "paxoslab/wire": async () => import("../../../api/wire.ts"),
};

/** Modules for judging and signing, which no knob needs. Ordinary cells on the static site can import them. */
const slowModules: typeof modules = {
  "paxoslab/study": async () => (await import("./study.ts")).studyWith(courseModule),
  "node:crypto": async () => ({
    ...(await import("./node/crypto.ts")),
    ...(await import("./node/signatures.ts")),
  }),
};

const protocolsAndSystems = import.meta.glob<object>("../../../api/{protocols,systems}/**/*.ts");

/** Imports a module for a cell that is being rerun because a knob changed. */
export const quickModule = async (specifier: string): Promise<object> => importModule(specifier, modules);

/** Imports any module that is available to cells and solutions in the browser. */
export const courseModule = async (specifier: string): Promise<object> =>
  importModule(specifier, { ...modules, ...slowModules });

/** @throws Error if the module is not available in the browser. */
async function importModule(specifier: string, known: typeof modules): Promise<object> {
  const load =
    known[specifier] ?? protocolsAndSystems[`${specifier.replace(/^paxoslab/, "../../../api")}.ts`];
  if (load !== undefined) return load();
  const isOnlyLocal =
    !isOwnSpecifier(specifier) || specifier === "paxoslab/vitest" || specifier in slowModules;
  throw new Error(
    isOnlyLocal
      ? `“${specifier}” is not available in the browser, only in the local kernel.`
      : missingEntryPoint(specifier),
  );
}
