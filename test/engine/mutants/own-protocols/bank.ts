import { anyModel, type AnyModel } from "../../../../src/protocols/core/family.ts";
import { chainModel, chainBugs } from "./chain.ts";
import { leaseModel, leaseBugs } from "./lease.ts";
import { queueModel, queueBugs } from "./queue.ts";
import { registerModel, registerBugs } from "./register.ts";

/** A protocol as its author would bring it, with one planted bug. */
export interface PlantedBug {
  readonly protocol: string;
  readonly bug: string;
  readonly model: AnyModel;
}

export const plantedBugs: readonly PlantedBug[] = [
  ...registerBugs.map((bug) => ({ protocol: "ABD register", bug, model: anyModel(registerModel(bug)) })),
  ...leaseBugs.map((bug) => ({ protocol: "lease", bug, model: anyModel(leaseModel(bug)) })),
  ...chainBugs.map((bug) => ({ protocol: "chain replication", bug, model: anyModel(chainModel(bug)) })),
  ...queueBugs.map((bug) => ({ protocol: "two-phase queue", bug, model: anyModel(queueModel(bug)) })),
];

/** The same protocols without a bug. */
export const rightProtocols: readonly AnyModel[] = [
  anyModel(registerModel(null)),
  anyModel(leaseModel(null)),
  anyModel(chainModel(null)),
  anyModel(queueModel(null)),
];
