import { pbftModel } from "../../../src/protocols/pbft/index.ts";
import { expectHolds } from "../explored.ts";

const wards = ["Bandra", "Kurla", "Andheri", "Dadar"];

/** Explores view 0 with a primary that may say anything to anybody: no two replicas execute different first requests. */
export function expectAgreement(plans: readonly string[], states: number): void {
  expectHolds(pbftModel({ names: wards, liars: 1, plans, numbers: 1 }), states);
}
