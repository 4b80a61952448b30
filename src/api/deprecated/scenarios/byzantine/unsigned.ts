import type { SignatureCosts } from "../../../../course/scenarios/byzantine/cost/signature-costs.ts";

/**
 * Message authentication codes, as in PBFT's paper (section 5), cost almost nothing compared with signatures.
 */
export const unsigned: SignatureCosts = { sign: 0, check: 0 };
