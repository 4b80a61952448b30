/** Ties the steps that the judge reasons about to the real acceptor and proposer, in both directions. */
import { expect, test } from "vitest";
import { reachableStates } from "../../../src/course/induction/reachable.ts";
import { readerOf, stateSpace, values } from "../../../src/course/induction/states.ts";
import { applyStep, stepsOf } from "../../../src/course/induction/steps.ts";
import { acceptorWith, proposerWith } from "../../../src/course/scenarios/index.ts";
import { createRandom, majority } from "../../../src/protocols/core/index.ts";
import {
  acceptorRole,
  proposerRole,
  randomisedBackoff,
  type Message,
  type RoleEffect,
} from "../../../src/protocols/single-decree/index.ts";

const space = stateSpace(3, 3);
const steps = stepsOf(space);
const reachable = reachableStates(space);
const correct = { acceptor: acceptorRole<string>(), proposer: proposerRole<string>() };

interface Packet {
  readonly from: number;
  readonly to: number;
  readonly message: Message<string>;
}

/** The real roles, with a proposer for each ballot whose node id is that ballot's number. */
function startPaxos(wanted: (ballot: number) => string, { acceptor, proposer } = correct) {
  const state = space.maxima.map(() => 0);
  const sent: Packet[] = [];
  const context = (self: number) => ({
    self,
    quorums: majority(space.acceptors),
    retry: randomisedBackoff(),
  });
  function perform<S>(
    from: number,
    transition: { state: S; effects: readonly RoleEffect<unknown, string>[] },
  ): S {
    for (const { to, message } of transition.effects.filter((effect) => effect.kind === "send")) {
      if (message.kind === "accept") state[space.proposalField(from, values.indexOf(message.value))] = 1;
      if (message.kind === "accepted")
        state[space.voteField(from, message.ballot.node)] = values.indexOf(message.value) + 1;
      else sent.push({ from, to, message });
    }
    return transition.state;
  }
  const acceptors = space.acceptors.map(() => acceptor.initial);
  const proposers = new Map(
    space.ballots.map((b) => [b, perform(b, proposer.onPropose(proposer.initial, wanted(b), context(b)))]),
  );
  function deliver({ from, to, message }: Packet): void {
    if (message.kind === "prepare")
      acceptors[to] = perform(to, acceptor.onPrepare(acceptors[to]!, from, message));
    if (message.kind === "accept")
      acceptors[to] = perform(to, acceptor.onAccept(acceptors[to]!, from, message, [from]));
    if (message.kind === "promise")
      proposers.set(to, perform(to, proposer.onPromise(proposers.get(to)!, from, message, context(to))));
    if (message.kind === "nack")
      proposers.set(to, perform(to, proposer.onNack(proposers.get(to)!, message, context(to))));
    for (const [one, { promised }] of acceptors.entries())
      state[space.promiseField(one)] = promised?.node ?? 0;
  }
  return { state, sent, deliver };
}

test("the Paxos implementation can reach every reachable state of the abstract model", () => {
  expect(reachable).toHaveLength(11_592);
  for (const { state, run } of reachable) {
    const proposals = run.filter((step) => step.kind === "propose");
    const paxos = startPaxos((b) => values[proposals.find(({ ballot }) => ballot === b)?.value ?? 0]!);
    const deliver = (kind: string, from: number, to: number) =>
      paxos.deliver(
        paxos.sent.find((one) => one.message.kind === kind && one.from === from && one.to === to)!,
      );
    for (const step of run) {
      if (step.kind === "propose") for (const one of step.quorum) deliver("promise", one, step.ballot);
      else deliver(step.kind === "promise" ? "prepare" : "accept", step.ballot, step.acceptor);
    }
    expect(paxos.state).toEqual(state);
  }
});

test("the abstract model's reachable states are closed under every enabled step", () => {
  const known = new Set(reachable.map(({ state }) => state.join()));
  const escapes = reachable.filter(({ state }) =>
    steps.some((step) => step.isEnabled(readerOf(state)) && !known.has(applyStep(state, step).join())),
  );
  expect(escapes).toEqual([]);
});

/** The steps taken in runs that reorder, lose and duplicate messages. `undefined` is a change that no step explains. */
function stepsInRandomRuns(roles: typeof correct) {
  const taken = new Set<(typeof steps)[number] | undefined>();
  for (let seed = 0; seed < 3000; seed++) {
    const random = createRandom(seed, "deliveries");
    const { state, sent, deliver } = startPaxos(() => random.pick(values), roles);
    for (let time = 0; time < 60; time++) {
      const before = [...state];
      // Staggered starts give the lower ballots a chance to collect votes.
      const started = sent.filter(
        ({ from, message }) => message.kind !== "prepare" || (from - 1) * (seed % 20) <= time,
      );
      deliver(random.pick(started));
      if (before.every((content, field) => content === state[field])) continue;
      taken.add(
        steps.find(
          (step) => step.isEnabled(readerOf(before)) && applyStep(before, step).join() === state.join(),
        ),
      );
    }
  }
  return taken;
}

test("every state change of the Paxos implementation is an abstract step, and each step occurs", () => {
  expect(stepsInRandomRuns(correct)).toEqual(new Set(steps));
});

test.each([
  ["an acceptor that ignores its promise", { acceptor: acceptorWith({ mayAccept: () => true }) }],
  ["a proposer that ignores the reports", { proposer: proposerWith({ valueToPropose: (own) => own }) }],
])("%s does not refine the abstract model", (_, faulty) => {
  expect(stepsInRandomRuns({ ...correct, ...faulty }).has(undefined)).toBe(true);
});
