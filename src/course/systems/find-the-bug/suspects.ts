import { acceptor } from "./suspects/acceptor.ts";
import { disk } from "./suspects/disk.ts";
import { proposer } from "./suspects/proposer.ts";
import type { Model } from "../../../engine/check/index.ts";
import { majority, nodes } from "../../../protocols/core/index.ts";
import { singleDecree, type Roles, type SingleDecree } from "../../../protocols/single-decree/index.ts";
import { drains, pumps, singleDecreeSafety } from "../../scenarios/index.ts";

export type V = SingleDecree<string>;

/** A three-node model of single-decree Paxos with a one-line bug, including the faults that are allowed. */
export interface Suspect {
  readonly name: SuspectName;
  readonly model: Model<V> & { readonly nodes: readonly string[] };
}

export type SuspectName = "acceptor" | "disk" | "proposer";

const acceptors = nodes(3);
const learner = acceptors.length;
export const quorums = majority(acceptors);
const values = [drains, pumps, "₹90 crore for the street lights of Andheri"];

const suspect = (name: SuspectName, roles: Partial<Roles<string>>, crashes = 0): Suspect => ({
  name,
  model: {
    protocol: singleDecree({ quorums, learners: [learner], roles }),
    nodes: ["Bandra", "Kurla", "Andheri", "the learner"],
    listeners: [learner],
    requests: acceptors.map((node) => ({ node, request: { kind: "propose", value: values[node]! } })),
    properties: singleDecreeSafety(quorums),
    crashes: { most: crashes, strikes: "between steps" },
  },
});

/** Three implementations that look correct but are not. */
export const suspects: Readonly<Record<SuspectName, Suspect>> = {
  acceptor: suspect("acceptor", { acceptor }),
  disk: suspect("disk", { acceptor: disk }, 1),
  proposer: suspect("proposer", { proposer }),
};
