import { expect, it } from "vitest";
import { explore } from "../../../src/engine/check/index.ts";
import { reliableNetwork, simulate, type Run } from "../../../src/engine/sim/index.ts";
import { milliseconds, type Protocol, type Model, at } from "../../../src/protocols/core/index.ts";
import { expectHolds } from "../explored.ts";
import { askAt, clientCommand } from "../letters.ts";
import { bounded } from "./bounded.ts";
import { lettersOn, type Letters } from "./letters.ts";

const network = { ...reliableNetwork, latency: { kind: "constant", latency: milliseconds(5) } } as const;

/** Three servers. From 600 ms on, a client asks one of them every 10 ms. At 700 ms the leader shall change. */
function runWith(change: "transfer" | "crash" | "none", to: number | "nobody" = "nobody"): Run<Letters> {
  const asked = Array.from({ length: 100 }, (_, nth) =>
    at<Letters>(milliseconds(600 + 10 * nth), {
      kind: "request",
      node: 2,
      request: { kind: "execute", ...clientCommand("a"), client: nth },
    }),
  );
  const leader = 1;
  const changes = {
    none: [],
    crash: [at<Letters>(milliseconds(700), { kind: "crash", node: leader })],
    transfer: [
      at<Letters>(milliseconds(700), {
        kind: "request",
        node: leader,
        request: { kind: "transfer", to: to === "nobody" ? leader : to },
      }),
    ],
  };
  return simulate<Letters>({
    protocol: lettersOn(3),
    nodes: 3,
    seed: 1,
    network,
    schedule: [...asked, ...changes[change]],
    untilTime: milliseconds(2000),
  });
}

const longestSilence = ({ decisions }: Run<Letters>): number => {
  const answers = decisions.flatMap(({ at, decision }) => (decision.kind === "answered" ? [at] : []));
  return Math.max(...answers.slice(1).map((at, nth) => at - answers[nth]!));
};

const leadersIn = ({ states }: Run<Letters>): readonly number[] =>
  states.flatMap((state, node) => (state?.role.kind === "leader" ? [node] : []));

it("a leadership transfer takes a few message delays, not an election timeout", () => {
  expect(leadersIn(runWith("none"))).toEqual([1]);
  const planned = runWith("transfer", 2);
  expect(leadersIn(planned)).toEqual([2]);
  expect(longestSilence(planned)).toBeLessThan(milliseconds(60));
  expect(longestSilence(runWith("crash"))).toBeGreaterThan(milliseconds(200));
});

it("a leader abandons a transfer to a crashed server after an election timeout", () => {
  const run = simulate<Letters>({
    protocol: lettersOn(3),
    nodes: 3,
    seed: 1,
    network,
    schedule: [
      at(milliseconds(600), { kind: "crash", node: 2 }),
      at(milliseconds(700), { kind: "request", node: 0, request: { kind: "transfer", to: 2 } }),
      askAt(milliseconds(750), 0, "a"),
    ],
    untilTime: milliseconds(2000),
  });
  expect(leadersIn(run)).toEqual([1]);
  const answer = run.decisions.find(({ decision }) => decision.kind === "answered");
  expect(answer?.at).toBeGreaterThan(milliseconds(900));
  expect(answer?.at).toBeLessThan(milliseconds(1500));
});

/** Leader 0 hands over to server 1, at any moment. */
function handover(change = (protocol: Protocol<Letters>) => protocol): Model<Letters> {
  const model = bounded({ entries: 2, askedAt: [], candidates: [[0], []], crashes: 0 }, {}, change);
  return {
    ...model,
    requests: [...(model.requests ?? []), { node: 0, request: { kind: "transfer", to: 1 } }],
    sometimes: [
      {
        name: "the successor leads",
        event: (node, event) =>
          node === 1 && event.kind === "send" && event.message.kind === "append-entries",
      },
    ],
  };
}

it("leadership transfer is safe in every interleaving", () => {
  expectHolds(handover());
});

it("a transfer target that takes over without votes violates election safety", () => {
  const withoutElection = (protocol: Protocol<Letters>): Protocol<Letters> => ({
    ...protocol,
    step(state, input, context) {
      const turn = protocol.step(state, input, context);
      if (input.kind !== "message" || input.message.kind !== "timeout-now") return turn;
      if (turn.state.role.kind !== "candidate") return turn;
      // It believes that it has every vote, in the term of the leader that appointed it.
      const { currentTerm } = state;
      const vote = {
        kind: "request-vote-reply",
        term: currentTerm,
        candidateId: 1,
        voteGranted: true,
      } as const;
      const appointed = { ...turn.state, currentTerm };
      const elected = protocol.step(appointed, { kind: "message", from: 0, message: vote }, context);
      return elected;
    },
  });
  expect(explore(handover(withoutElection)).violation).toMatchObject({ property: "election safety" });
});
