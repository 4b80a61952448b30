import { it } from "vitest";
import { modelNamed } from "../../src/protocols/models.ts";
import type { Settings } from "../../src/protocols/core/index.ts";
import { expectHolds } from "./explored.ts";

/** Smaller than usual: docs/checker.md has the numbers for what `paxoslab verify NAME` goes through. */
const small: readonly { readonly name: string; readonly settings: Partial<Settings> }[] = [
  { name: "viewstamped-replication", settings: { crashes: 0 } },
  { name: "viewstamped-replication", settings: { ballots: 1, slots: 2, crashes: 0 } },
  { name: "zab", settings: { slots: 1 } },
  { name: "zab", settings: { ballots: 1, slots: 2 } },
  { name: "hotstuff", settings: { ballots: 4 } },
  { name: "paxos-commit", settings: { nodes: 1 } },
];

it.each(small)(
  "the model $name with $settings satisfies its properties, and not vacuously",
  ({ name, settings }) => {
    expectHolds(modelNamed(name, settings));
  },
);
