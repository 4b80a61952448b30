/** Multi-Paxos with the solution's functions as its rules. */
import { majority, nodes } from "../../../protocols/core/index.ts";
import { multiPaxos, type Rules, multiPaxosModel } from "../../../protocols/multi-paxos/index.ts";
import { logCheck } from "../../broken-rule/log-check.ts";
import type { Finding } from "../../core/exercise.ts";
import { leaderRules, type LeaderModule, type TextLogNode } from "./port.ts";

const quorums = majority(nodes(3));
const slots = 1;

/** Configured as `multiPaxosModel` requires. */
const protocolWith = (rules: Partial<Rules<string, string, string>>) =>
  multiPaxos<string, string, string>({
    quorums,
    service: {
      name: "text",
      initial: "",
      apply: (text, word) => ({ state: `${text}${word}; `, result: "done" }),
    },
    batch: { size: 1 },
    window: 1,
    isSticky: false,
    rules,
  });

export const freshNode: TextLogNode = protocolWith({}).initial(0);

/** Resets the fields that `firstSlotToPrepare` and `reports` do not need, so that the solution is asked fewer distinct questions. */
const essential = ({ promised, log, logStart, replica, snapshot }: TextLogNode): TextLogNode => ({
  ...freshNode,
  promised,
  log,
  logStart,
  replica,
  snapshot,
});

/** Explores every run of one slot with two leaders. Its counterexample is a shortest one, and opens in the player. */
export const everyRun = (module: LeaderModule): Finding | null => {
  const protocol = protocolWith({
    ...leaderRules(module),
    asksFrom: (state) => module.firstSlotToPrepare(essential(state)),
    reports: (state, from) => module.reports(essential(state), from),
  });
  const model = multiPaxosModel({
    protocol,
    nodes: ["Bandra", "Kurla", "Andheri"],
    slots,
    asked: [
      { node: 0, command: "drains" },
      { node: 1, command: "pumps" },
    ],
    ballots: [
      { round: 1, node: 0 },
      { round: 1, node: 1 },
    ],
    states: "essential, nacks unsaid",
  });
  return logCheck(model, quorums, slots);
};
