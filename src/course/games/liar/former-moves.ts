/** Reads the games of level 13 that earlier releases saved, whose moves deliver single messages of the library's PBFT. */
import { isRecord } from "../../../text/index.ts";
import { names } from "./replicas.ts";

/** With quorums of two, a backup voted on its first pre-prepare, and executed once it also had another replica's commit. */
export function tapsOfSmallQuorums(actions: readonly unknown[]): readonly string[] {
  const deliveries = actions.flatMap((action) => {
    if (!isRecord(action) || !isRecord(action["message"])) return [];
    const { kind, digest, batch } = action["message"];
    const request: unknown = Array.isArray(batch) ? batch[0] : undefined;
    return { to: action["to"], kind, digest, value: isRecord(request) ? request["operation"] : undefined };
  });
  return deliveries.flatMap((delivery, index) => {
    const earlier = deliveries.slice(0, index + 1).filter(({ to }) => to === delivery.to);
    const proposal = earlier.find(({ kind }) => kind === "pre-prepare");
    if (proposal === undefined) return [];
    const commit = earlier.find(({ kind, digest }) => kind === "commit" && digest === proposal.digest);
    const tap = `${names[Number(delivery.to)]} ${String(proposal.value)}`;
    if (delivery === proposal) return commit ? [tap, tap] : [tap];
    return delivery === commit ? [tap] : [];
  });
}
