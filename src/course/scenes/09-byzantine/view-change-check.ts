import type { Model } from "../../../engine/check/index.ts";
import { show } from "../../../figures/index.ts";
import { faultyPrimaryModel, type Rules } from "../../../protocols/pbft/index.ts";
import { verifyInStages, type StagedResult } from "../../../tools/verify/index.ts";

type Verified = ReturnType<typeof faultyPrimaryModel> extends Model<infer V> ? V : never;

const stages = [
  { name: "one sequence number in two views with fixed quorums", views: [0, 4] },
  { name: "one sequence number in three views with fixed quorums", views: [8, 12, 16] },
  { name: "two sequence numbers in two views with fixed quorums", views: [0, 4], numbers: 2 },
  {
    name: "seven replicas and one sequence number in two views with fixed quorums",
    views: [1, 8],
    faults: 2,
  },
];

const notChecked =
  "a faulty backup under a correct primary, checkpoints, forged signatures, and reports that were made for another view. " +
  "With fixed quorums, only those runs are searched " +
  "in which successive views are offered conflicting requests and share just one correct replica.";

/** Runs the model checker on the lesson's view-change rules, against a lying primary. */
export async function checkViewChange(rules: Rules<string>): Promise<StagedResult<Verified>> {
  const models = stages.map((stage) => ({ name: stage.name, model: faultyPrimaryModel(rules, stage) }));
  const result = await verifyInStages(models, { notChecked });
  show(result);
  return result;
}
