import { readFileSync } from "node:fs";
import { join } from "node:path";
import { compileFunction } from "node:vm";
import { transform } from "sucrase";
import * as core from "../../../../src/api/core.ts";
import type { Protocol, ProtocolTypes } from "../../../../src/protocols/core/index.ts";
import { courseServers } from "./of-the-course.ts";

export type ProjectSlug = "kv-server" | "paxos-server" | "replicated-store";

export type Server = (options: {
  readonly servers: number;
  readonly snapshotEvery: number;
}) => Protocol<ProtocolTypes>;

export const referenceText = (slug: ProjectSlug): string =>
  readFileSync(join(import.meta.dirname, `../../../../solutions/${slug}/${slug}.ts`), "utf8");

/** The text of a solution in this folder. */
export const solutionText = (name: string): string =>
  readFileSync(join(import.meta.dirname, `${name}.ts`), "utf8");

/** Loads a solution from its text, so that tests can plant a bug in it first. */
export function serverIn(text: string): Server {
  const { code } = transform(text, { transforms: ["typescript", "imports"], disableESTransforms: true });
  const exports: { server?: Server } = {};
  compileFunction(code, ["require", "exports"])(() => ({ ...core }), exports);
  return exports.server!;
}

export interface CorrectSolution {
  readonly project: ProjectSlug;
  readonly name: string;
  readonly server: Server;
}

export const correctSolutions: readonly CorrectSolution[] = [
  ...(["kv-server", "paxos-server", "replicated-store"] as const).map((project) => ({
    project,
    name: `the reference of ${project}`,
    server: serverIn(referenceText(project)),
  })),
  ...[
    "plain-paxos",
    "learning-paxos",
    "two-phase-paxos",
    "fast-ballot-paxos",
    "class-paxos",
    "local-paxos",
    "numbered-paxos",
  ].map((name) => ({
    project: "paxos-server" as const,
    name,
    server: serverIn(solutionText(name)),
  })),
  ...[
    "raft",
    "raft-read-index",
    "viewstamped",
    "raft-with-read-rounds",
    "raft-with-pre-vote",
    "multi-paxos-with-slot-votes",
  ].map((name) => ({
    project: "replicated-store" as const,
    name,
    server: serverIn(solutionText(name)),
  })),
  ...Object.entries(courseServers).map(([name, server]) => ({
    project: "replicated-store" as const,
    name,
    server,
  })),
];
