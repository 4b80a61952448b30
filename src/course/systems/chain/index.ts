/**
 * Blockchain consensus among validators with stakes. Read node.ts first (the longest-chain rule, and a way to
 * model a Byzantine node), and then double-spend.ts (stake-weighted voting, and a double spend under either
 * rule).
 */
export { wardStakes, type DoubleSpendOptions, doubleSpend, seatsOf } from "./double-spend.ts";
