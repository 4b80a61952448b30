/** The runs in which a cloudburst cuts every link during Bandra's ballot. */
import { show, voteSheet } from "../../../figures/index.ts";
import { milliseconds } from "../../../protocols/core/index.ts";
import { propose, type Roles } from "../../../protocols/single-decree/index.ts";
import { paxosRun } from "../../listings/index.ts";
import {
  chosenIn,
  cloudburst,
  crash,
  proposerWith,
  reconnect,
  separate,
  type ProposerRules,
} from "../../scenarios/index.ts";
import { bandra, kurla } from "../../scenarios/wards.ts";
import { print } from "../output.ts";
import type { LoadOwnModule } from "../own-module.ts";

/** Draws the votes of the run in which the cloudburst comes after `cloudburstAt` milliseconds. */
export function cloudburstAfter(cloudburstAt: number): {
  readonly cloudburstRun: ReturnType<typeof paxosRun>;
  readonly cloudburstAt: number;
} {
  const cutAt = milliseconds(cloudburstAt);
  const run = paxosRun(5, {
    schedule: [
      propose(bandra, "drains"),
      separate("cloudburst", [[0], [1], [2], [3], [4]], cutAt),
      crash(bandra, cutAt + milliseconds(14)),
      reconnect("cloudburst", milliseconds(60)),
      propose(kurla, "pumps", milliseconds(65)),
    ],
  });
  const wasChosen = chosenIn(run.trace).some(({ at }) => at <= cutAt);
  const wasLearned = run.decisions.some(({ at }) => at <= cutAt);
  show(
    voteSheet(run.trace, {
      title: wasLearned
        ? "A cloudburst after the drains have been learned"
        : wasChosen
          ? "A cloudburst between choosing and learning"
          : "A cloudburst before anything is chosen",
    }),
  );
  show(voteSheet(run.trace, { seenBy: "1:1" }));
  return { cloudburstRun: run, cloudburstAt };
}

/** Replays the cloudburst with the learner's value-selection rule. */
export function cloudburstWithRule(
  valueToPropose: ProposerRules["valueToPropose"],
): ReturnType<typeof cloudburst> {
  const run = cloudburst({ proposer: proposerWith({ valueToPropose }) });
  show(voteSheet(run.trace, { title: "After the cloudburst, with your value-selection rule" }));
  print(run.violation?.problem ?? "No safety property is violated.");
  return run;
}

/** Loads the acceptor, proposer and learner from the exercises, and says whose solution each is. */
export async function loadOwnRoles(ownModule: LoadOwnModule): Promise<Roles<string>> {
  const [acceptor, proposer, learner] = await Promise.all([
    ownModule<{ acceptorRole(): Roles<string>["acceptor"] }>("acceptor"),
    ownModule<{ proposerRole(): Roles<string>["proposer"] }>("proposer"),
    ownModule<{ learnerRole(): Roles<string>["learner"] }>("learner"),
  ]);
  for (const { sentence } of [acceptor, proposer, learner]) print(sentence);
  return {
    acceptor: acceptor.module.acceptorRole(),
    proposer: proposer.module.proposerRole(),
    learner: learner.module.learnerRole(),
  };
}

/** Replays the cloudburst with the learner's roles. */
export function cloudburstWithRoles(roles: Roles<string>): ReturnType<typeof cloudburst> {
  const run = cloudburst(roles);
  show(voteSheet(run.trace, { title: "After the cloudburst, with your roles" }));
  return run;
}
