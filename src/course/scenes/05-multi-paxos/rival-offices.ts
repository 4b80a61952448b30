import { show, spanChart, type Span } from "../../../figures/index.ts";
import { committee, majority, milliseconds, nodes } from "../../../protocols/core/index.ts";
import { leaderlessLog } from "../../../protocols/leaderless-log/index.ts";
import { simulate } from "../../../tools/verify/index.ts";
import { steadyNetwork } from "../../scenarios/index.ts";
import { submit } from "../../scenarios/schedule.ts";
import { andheri, bandra, kurla } from "../../scenarios/wards.ts";

/** Draws the attempts of three offices that compete for slots without a leader. */
export function rivalOffices(): readonly Span[] {
  // Every node proposes its own client's payment for the first slot that it believes to be free.
  const { decisions } = simulate({
    protocol: leaderlessLog({ quorums: majority(nodes(5)), size: 1, delay: 0, window: 1 }),
    nodes: committee,
    network: steadyNetwork,
    seed: 1,
    untilTime: milliseconds(1000),
    schedule: [bandra, kurla, andheri].map((node) => submit(node, { kind: "ask", client: node, number: 0 })),
  });
  const attempts = decisions.flatMap(({ node, at: until, decision }) => {
    if (decision.kind !== "settled") return [];
    const proposal = decisions.find(
      (other) =>
        other.node === node && other.decision.kind === "proposed" && other.decision.slot === decision.slot,
    )!;
    const kind = decision.chosen.desk === node ? "its payment is chosen" : "it loses the slot";
    return [{ row: `slot ${decision.slot}: ${committee[node]}`, from: proposal.at, until, kind }];
  });
  show(
    spanChart(
      attempts.toSorted((a, b) => a.row.localeCompare(b.row)),
      { title: "Without a leader, three payments take six attempts", faults: ["it loses the slot"] },
    ),
  );
  return attempts;
}
