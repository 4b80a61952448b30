import { afterAll, describe, expect, it } from "vitest";
import {
  explore,
  vacuous,
  type Model,
  type Report,
  type Sometimes,
} from "../../../../src/engine/check/index.ts";
import { separateRoles } from "../../../../src/protocols/single-decree/model.ts";
import { counterexample } from "../../../../src/tools/verify/index.ts";
import { familyNamed } from "../../../../src/protocols/models.ts";
import { compareBallots, type Ballot, resolveSettings } from "../../../../src/protocols/core/index.ts";
import { refinesVoting } from "../../../support/fixtures/protocols/properties/voting.ts";
import { systemUnderTest } from "../../../protocols/conformance/consensus.ts";
import { bank, mutants } from "./bank.ts";
import { easyToAccept, easyToPrepare, formatBounds, trio, ask, type Bounds } from "./bounds.ts";
import { rightVariants } from "./right-variants.ts";
import { candidateFor, rolesOf, brokenBy, type Mutant, type V, type Variant } from "./variant.ts";

describe.each(bank)("$title", ({ mutants: planted }) => {
  it.each(planted)("planted bug: $name", (mutant) => {
    const { bounds, steps, unsafeVote } = mutant;
    const property = brokenBy(mutant);
    const found = searched(mutant.name, bounds, smallModel(mutant, bounds));
    const { violation } = found.report;
    expect([violation?.property, violation?.script.length]).toEqual([property, steps]);
    // Throws unless the simulator, which plays the same script, finds the same property broken.
    const { run } = counterexample(found.model, violation!);
    expect(run.violation?.property).toBe(property);

    const { report } = searched(`${mutant.name}: first unsafe vote`, bounds, votingModel(mutant, bounds));
    expect(report.violation?.script.length ?? null).toBe(unsafeVote);
  });
});

describe("unmodified Paxos", () => {
  const paxos: Variant = { name: "Paxos" };

  it("has no violation within each mutant's bounds and depth, up to 30,000 states", () => {
    for (const { bounds, steps } of worlds(mutants)) {
      const report = explore(smallModel(paxos, bounds), { depth: steps + 1, states: 30_000 });
      expect(report.violation, formatBounds(bounds)).toBeNull();
    }
  });
});

describe.each(rightVariants)("correct variant: $name", (variant) => {
  it.each<Bounds>([
    { quorums: easyToPrepare, ballots: 3, deadMessages: "left out" },
    { quorums: easyToAccept, ballots: 3 },
    { quorums: trio, ballots: 2 },
    { quorums: easyToAccept, ballots: 2, crashes: 1 },
    { quorums: easyToPrepare, ballots: 2, crashes: 1 },
  ])("satisfies every property in every run with $quorums.name, ballots: $ballots", (bounds) => {
    const { report } = searched(variant.name, bounds, smallModel(variant, bounds));
    expect(report).toMatchObject({ ended: "exhausted", violation: null });
    expect(vacuous(report)).toEqual([]);
  });
});

/** Lamport's proof needs it, and no schedule of two ballots shows why. */
describe("the mutant that accepts without raising its promise", () => {
  const famous = mutants.find(({ name }) => name === "to accept does not raise the promise")!;

  it("survives every schedule of two ballots", () => {
    const { report } = searched(famous.name, twoBallots, smallModel(famous, twoBallots));
    expect(report).toMatchObject({ ended: "exhausted", violation: null });
    expect(vacuous(report)).toEqual([]);
  });

  it("violates the refinement of Voting, even with two ballots", () => {
    expect(explore(votingModel(famous, twoBallots)).violation?.script).toHaveLength(12);
  });

  it("is killed within the bounds that `paxoslab verify single-decree` has by default", () => {
    const { nodes: acceptors, ...bounds } = resolveSettings(familyNamed("single-decree")!, {});
    const { violation } = explore(separateRoles({ ...bounds, acceptors, nacks: "unsaid" }, rolesOf(famous)));
    expect(violation?.property).toBe("at most one value is chosen");
    expect(violation?.script).toHaveLength(20);
  });

  const twoBallots: Bounds = { quorums: trio, ballots: 2, timers: "any moment" };
});

/** Everything that may happen to the variant within the bounds. */
function smallModel(variant: Variant, bounds: Bounds): Model<V> {
  const { quorums, ballots, requests = [ask(0), ask(1)], crashes = 0, duplicates = 0 } = bounds;
  const { attempts = Infinity, refusals = "said" } = bounds;
  const learner = quorums.acceptors.length;
  const proposers = new Set(requests.map(({ node }) => node)).size;
  const highest: Ballot = { round: Math.ceil(ballots / proposers), node: (ballots - 1) % proposers };
  return {
    ...systemUnderTest(candidateFor(variant, quorums, { learners: [learner] })),
    nodes: learner + 1,
    listeners: [learner],
    requests,
    sometimes: expected(bounds),
    timers: bounds.timers ?? (ballots > requests.length ? "any moment" : "off"),
    deadMessages: bounds.deadMessages ?? "kept",
    crashes: { most: crashes },
    network: { kind: "unordered", duplication: duplicates },
    within: {
      name: `${ballots} ballots`,
      message: (message) =>
        (refusals === "said" || message.kind !== "nack") && compareBallots(message.ballot, highest) <= 0,
      state: ({ proposer }) => (proposer.task?.attempt ?? 0) <= attempts,
    },
  };
}

/** The same world, with an eye on every single vote instead of on what comes of it. */
function votingModel(variant: Variant, bounds: Bounds): Model<V> {
  return {
    ...smallModel(variant, bounds),
    properties: [refinesVoting(candidateFor(variant, bounds.quorums).voting!)],
  };
}

/** What a search must have seen, or it looked at nothing of interest. */
function expected({ ballots, crashes = 0 }: Bounds): readonly Sometimes<V>[] {
  const decided: Sometimes<V> = { name: "a value is decided", event: (_, event) => event.kind === "decide" };
  const reported: Sometimes<V> = {
    name: "a promise reports an accepted value",
    event: (_, event) =>
      event.kind === "send" && event.message.kind === "promise" && event.message.accepted !== null,
  };
  const restored: Sometimes<V> = {
    name: "a promise is found on the disk",
    event: (_, event) => event.kind === "start" && (event.persisted?.acceptor.promised ?? null) !== null,
  };
  return [decided, ...(ballots > 1 ? [reported] : []), ...(crashes > 0 ? [restored] : [])];
}

/** Every different world of the bank, and how far a bug in it needs the search to go. */
function worlds(all: readonly Mutant[]): readonly { readonly bounds: Bounds; readonly steps: number }[] {
  const groups = Map.groupBy(
    all,
    ({ bounds }) => `${formatBounds(bounds)} ${JSON.stringify(bounds.requests)}`,
  );
  return [...groups.values()].map((group) => ({
    bounds: group[0]!.bounds,
    steps: Math.max(...group.map(({ steps }) => steps)),
  }));
}

const lines: string[] = [];

/** Explores the model, and notes what that took for the table below. */
function searched(name: string, bounds: Bounds, model: Model<V>): { model: Model<V>; report: Report<V> } {
  const start = performance.now();
  const report = explore(model);
  const columns = [
    `${Math.round(performance.now() - start)} ms`.padStart(8),
    report.states.toLocaleString("en").padStart(9),
    (report.violation === null ? "held" : `${report.violation.script.length} steps`).padStart(8),
    `${name} (${report.violation?.property ?? "nothing breaks"}; ${formatBounds(bounds)})`,
  ];
  lines.push(columns.join("  "));
  return { model, report };
}

afterAll(() => {
  process.stdout.write(
    `\ntime, states, shortest trace, planted bug or right variant:\n${lines.join("\n")}\n`,
  );
});
