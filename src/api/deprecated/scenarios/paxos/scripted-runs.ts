import { milliseconds, nodes } from "../../../../protocols/core/index.ts";
import { propose } from "../../../../protocols/single-decree/index.ts";
import { scriptedRun } from "../../../../course/scenarios/paxos/scripted-runs.ts";
import { reconnect, separate } from "../../../../course/scenarios/schedule.ts";

const [first, middle, last] = [0, 1, 2];

/** Each node in turn starts a ballot and is partitioned when only it has accepted. Bandra then retries. */
export const scatteredVotes = scriptedRun(({ plans }) => ({
  learners: [first, middle],
  schedule: nodes(3).flatMap((ward) => [
    propose(ward, plans[ward === first ? 0 : 1], milliseconds(35 * ward)),
    separate(`cut ${ward}`, [[ward], nodes(3).filter((node) => node !== ward)], milliseconds(35 * ward + 21)),
    ...(ward === last ? [] : [reconnect(`cut ${ward}`, milliseconds(35 * ward + 56))]),
  ]),
}));
