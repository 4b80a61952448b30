import { describe, expect, it } from "vitest";
import { ScriptWriter } from "../../../src/course/scenarios/script-writer.ts";
import { play, type Run } from "../../../src/engine/sim/index.ts";
import type { NodeId } from "../../../src/protocols/core/index.ts";
import { logAgreement } from "../../../src/protocols/properties/index.ts";
import { logEventIn, raftSafety, defaultRules } from "../../../src/protocols/raft/index.ts";
import { clientCommand } from "../letters.ts";
import { lettersOn, type LetterRules, type Letters } from "./letters.ts";

const [s1, s2, s3, s4, s5] = [0, 1, 2, 3, 4] as const;

/** Four servers, and a fifth that would be one of them. */
function directed(rules: LetterRules, story: (director: ScriptWriter<Letters>) => void): Run<Letters> {
  const members = [s1, s2, s3, s4];
  const protocol = lettersOn(5, { members, hasNoOp: false, isSticky: false, tellsCommit: false, rules });
  const director = new ScriptWriter<Letters>(protocol, 5);
  story(director);
  const properties = [
    ...raftSafety<string, string, string>(),
    logAgreement<Letters>((decision) => logEventIn(decision)),
  ];
  return play<Letters>({ protocol, nodes: 5, script: director.script, properties });
}

function elect(director: ScriptWriter<Letters>, candidate: NodeId, ...voters: readonly NodeId[]): void {
  director.fireTimer(candidate, "election");
  for (const voter of voters) director.deliverBetween(candidate, voter);
}

/**
 * The bug of 2015, as its finder tells it: S1 adds S5, and nobody else hears of it; S2, elected by S3 and S4, removes S1,
 * which S3 helps to commit; S1, back from a crash and elected by S4 and S5 in its own configuration, has never heard of that.
 */
function changesOfTwoLeaders(director: ScriptWriter<Letters>): void {
  const change = (server: NodeId, how: "add" | "remove", which: NodeId): void => {
    director.request(server, { kind: "reconfigure", change: how, server: which });
  };
  elect(director, s1, s2, s3);
  change(s1, "add", s5);
  director.deliverBetween(s1, s5);
  elect(director, s2, s3, s4);
  change(s2, "remove", s1);
  director.deliverBetween(s2, s3);
  director.crash(s1);
  director.restart(s1);
  // Its first try is for a term in which S4 has voted for S2.
  director.fireTimer(s1, "election");
  elect(director, s1, s4, s5);
}

describe("a Raft membership change", () => {
  it("violates leader completeness if allowed before the leader commits in its own term", () => {
    const { violation } = directed(
      { mayReconfigure: ({ pending }) => pending.length === 0 },
      changesOfTwoLeaders,
    );
    expect(violation).toMatchObject({
      property: "leader completeness",
      problem: "node 0 leads term 3 without the entry that was committed at index 1",
    });
  });

  it("waits until an entry of the leader's own term is committed", () => {
    const { violation, disks } = directed({}, changesOfTwoLeaders);
    expect(violation).toBeNull();
    expect(disks.map((disk) => disk?.log.entries.root ?? null)).toEqual([null, null, null, null, null]);
  });

  it("waits until the previous change is committed", () => {
    const rules = defaultRules<string, string, string>();
    let isHeldBack = false;
    directed({}, (director) => {
      elect(director, s1, s2, s3);
      director.request(s1, { kind: "execute", ...clientCommand("a") });
      for (const follower of [s2, s3]) director.deliverBetween(s1, follower);
      director.request(s1, { kind: "reconfigure", change: "add", server: s5 });
      isHeldBack = !rules.mayReconfigure(director.state(s1));
    });
    expect(isHeldBack).toBe(true);
  });

  it("replicates the log to an added server, and makes a removed leader step down", () => {
    const { states, violation } = directed({}, (director) => {
      elect(director, s1, s2, s3);
      director.request(s1, { kind: "execute", ...clientCommand("a") });
      for (const follower of [s2, s3]) director.deliverBetween(s1, follower);
      director.request(s1, { kind: "reconfigure", change: "add", server: s5 });
      for (const follower of [s2, s3, s5]) director.deliverBetween(s1, follower);
      director.request(s1, { kind: "reconfigure", change: "remove", server: s1 });
      for (const follower of [s2, s3, s5]) director.deliverBetween(s1, follower);
    });
    expect(violation).toBeNull();
    expect(states[s5]?.log.entries).toEqual(states[s1]?.log.entries);
    expect(states[s1]?.role.kind).toBe("follower");
    expect(states[s1]?.replica.members).toEqual([s2, s3, s4, s5]);
  });
});
