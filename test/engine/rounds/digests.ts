import { createHash } from "node:crypto";
import { Branches } from "../../../src/tools/verify/branches.ts";
import { BranchingRun } from "../../../src/engine/rounds/branching/run.ts";
import { BranchingSearch } from "../../../src/engine/rounds/index.ts";
import { unchanged, type Model, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import type { Settings } from "../../../src/protocols/core/family.ts";
import { raftFamily } from "../../../src/protocols/raft/model.ts";
import { correctSolutions, type Server } from "../../tools/projects/solutions/index.ts";
import { registerModel } from "../mutants/own-protocols/register.ts";
import { setUp } from "./set-up.ts";

/** Hashes every round that a search plays, even if it is taken back, with its position in the run and the steps taken so far. */
export function digestOf(search: () => void): string {
  const hash = createHash("sha256");
  const { play } = BranchingRun.prototype;
  BranchingRun.prototype.play = function (round) {
    const fields = Object.entries(round).sort(([a], [b]) => (a < b ? -1 : 1));
    hash.update(JSON.stringify([fields, this.rounds.length, this.world.steps]));
    play.call(this, round);
  };
  try {
    search();
  } finally {
    BranchingRun.prototype.play = play;
  }
  return hash.digest("hex").slice(0, 12);
}

/** Plants a bug: the server never writes to its disk in response to a message from another server. */
const forgetful =
  (server: Server): Server =>
  (options) => {
    const protocol = server(options);
    return {
      ...protocol,
      step(before, input, context) {
        const { state, effects } = protocol.step(before, input, context);
        const isFromPeer = input.kind === "message" && input.from < options.servers;
        return { state, effects: effects.filter(({ kind }) => !isFromPeer || kind !== "persist") };
      },
    };
  };

function searchSolution(
  name: string,
  servers: number,
  branches: number,
  plant = (server: Server) => server,
): void {
  const solution = correctSolutions.find((one) => one.name === name)!;
  const { system, empty, profile } = setUp({ ...solution, server: plant(solution.server) }, servers);
  const search = new BranchingSearch(system, empty, profile);
  while (search.branches < branches) search.next();
}

function searchModel<V extends ProtocolTypes>(model: Model<V>): void {
  new Branches(model, 1).advance(300);
}

/** Only a leader takes requests here, which is how `Branches` recognises a model with leaders. */
function leaderOnlyRaft(): Model<ProtocolTypes> {
  const subject = raftFamily.subject({ slots: 3, proposers: 2, ballots: 3, crashes: 1 } as Settings);
  const { model } = subject as Extract<typeof subject, { kind: "protocol" }>;
  const step: typeof model.protocol.step = (state, input, context) =>
    input.kind === "request" && (state as { role: { kind: string } }).role.kind !== "leader"
      ? unchanged(state)
      : model.protocol.step(state, input, context);
  return { ...model, protocol: { ...model.protocol, step } };
}

/** Short searches that together cover every mode. */
export const searches: Readonly<Record<string, () => void>> = {
  "Paxos, 3 servers": () => searchSolution("plain-paxos", 3, 500),
  "forgetful Paxos, 5 servers": () => searchSolution("plain-paxos", 5, 100, forgetful),
  "Raft, 5 servers": () => searchSolution("raft", 5, 500),
  "forgetful Raft, 3 servers": () => searchSolution("raft", 3, 150, forgetful),
  "model of a register": () => searchModel(registerModel(null)),
  "model of Raft": () => searchModel(leaderOnlyRaft()),
};
