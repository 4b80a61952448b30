import { describe, expect, it } from "vitest";
import { explore } from "../../src/engine/check/index.ts";
import type { Model } from "../../src/protocols/core/index.ts";
import type { TwoPhaseCommit } from "../../src/protocols/two-phase-commit/index.ts";
import { playIn } from "../../src/tools/verify/index.ts";
import { duelModel } from "../../src/protocols/single-decree/index.ts";
import { electionModel } from "../../src/protocols/raft/index.ts";
import { modelNamed } from "../../src/protocols/models.ts";

describe("two Paxos proposers", () => {
  it("livelock with ever higher ballots if their timeouts are too short", () => {
    const model = duelModel({ timeouts: "too short", rounds: 3 });
    const { violation } = explore(model);
    expect(violation).toMatchObject({ property: "a plan is chosen", loop: { rise: 1 } });
    const { script, loop } = violation!;
    const lap = script.slice(loop!.from);
    const proposers = lap.flatMap((action) => (action.kind === "timer" ? [action.node] : []));
    expect(new Set(proposers)).toEqual(new Set([0, 1]));
    expect(playIn(model, script, loop).violation?.property).toBe("a plan is chosen");
  });

  it("agree if their timeouts are long enough", () => {
    const report = explore(duelModel({ timeouts: "long enough", rounds: 4 }));
    expect(report).toMatchObject({ ended: "exhausted", violation: null });
  });
});

describe("three Raft servers", () => {
  it("may never elect a leader if the timeouts are too short", () => {
    const { violation } = explore(electionModel({ timeouts: "too short", servers: 3, terms: 2 }));
    expect(violation).toMatchObject({ property: "somebody leads", loop: { rise: 1 } });
  });

  it("elect a leader if the timeouts are long enough", () => {
    const report = explore(electionModel({ timeouts: "long enough", servers: 3, terms: 2 }));
    expect(report).toMatchObject({ ended: "exhausted", violation: null });
  });
});

describe("a participant of two-phase commit that has voted", () => {
  const { sometimes: _, ...safety } = modelNamed("two-phase-commit") as unknown as Model<
    TwoPhaseCommit<string>
  >;
  const isWaiting = (view: { readonly state: TwoPhaseCommit<string>["state"] | null }): boolean =>
    view.state?.participant.kind === "prepared";
  const model: typeof safety = {
    ...safety,
    eventually: [
      {
        name: "who has voted learns the outcome",
        whenever: ({ nodes }) => nodes.some(isWaiting),
        holds: ({ nodes }) => !nodes.some(isWaiting),
      },
    ],
  };

  it("blocks forever if the coordinator stays down", () => {
    const { violation } = explore(model);
    expect(violation?.problem).toContain("while Bandra stays down");
    const { script, loop } = violation!;
    expect(script.slice(loop!.from)).toMatchObject([{ kind: "timer", timer: "inquire" }]);
  });

  it("learns the outcome if the coordinator restarts", () => {
    const restarting = { ...model, crashes: { most: 1, restart: "sooner or later" } } as const;
    expect(explore(restarting)).toMatchObject({ ended: "exhausted", violation: null });
  });
});
