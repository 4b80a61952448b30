import type { Random } from "../../../../protocols/core/index.ts";
import type { Case, OldRun as Run, Problem } from "../../exercise.ts";
import { quorumSystem, type QuorumSpec } from "../../port.ts";
import { withRandomInputs, alwaysAnswers, type Check } from "../../cases.ts";
import {
  anHour,
  campaigning,
  drawHeartbeats,
  drawTerms,
  following,
  leading,
  type Heartbeats,
} from "./inputs.ts";
import { loyalSince } from "./mutants.ts";
import type { LeaseCalls, Terms, WardRole } from "./port.ts";

/** How long a node is loyal to its leader. Gray and Cheriton, *Leases* (1989), section 3.1; Ongaro's thesis (2014), section 6.4.1. */
export const loyaltyCases: readonly Case<LeaseCalls>[] = [
  {
    name: "promises nothing to others while it is patient",
    costs: "half",
    points: 1,
    hint: { none: "The contract has it in one sentence." },
    why: "The leader answers from its own copy because it relies on this. After one promise that comes too early, another leader can pay money that the old one still shows.",
    run: onCandidacies(true, (leader, candidate) => [
      { who: `a patient follower of node ${leader}`, role: following(leader, true), candidate },
      { who: "a node that has just started, and is patient,", role: following(null, true), candidate },
      { who: `node ${leader}, which leads,`, role: leading(leader, null), candidate },
    ]),
  },
  {
    name: "promises to its own leader, and to anybody when its patience is over",
    points: 1,
    hint: { none: "The contract has it in one sentence." },
    why: "Safety is not enough. If nodes without a leader refuse everybody, nobody is elected again.",
    run: onCandidacies(false, (leader, candidate, random) => [
      {
        who: `a patient follower of node ${leader}`,
        role: following(leader, true, 7),
        candidate: leader,
        because: `node ${leader} is its own leader`,
      },
      {
        who: `a follower of node ${leader}`,
        role: following(leader, false),
        candidate,
        because: "its patience is over",
      },
      {
        who: "a follower without a leader",
        role: following(null, false),
        candidate,
        because: "its patience is over",
      },
      {
        who: `node ${leader}, a candidate itself,`,
        role: campaigning(leader, random.integer(1, 9)),
        candidate,
        because: "a candidate is loyal to nobody",
      },
    ]),
  },
  {
    name: "counts from the moment when the heartbeat was sent",
    points: 1,
    hint: 1,
    why: "The heartbeat may have arrived at once, and the answer may have taken all the time. Then the other node’s patience began when the heartbeat was sent.",
    run: withRandomInputs<LeaseCalls, readonly [sentAt: number, answeredAt: number]>((random, nth) => {
      const sentAt = [0, anHour][nth] ?? random.integer(1_000, 5_000_000);
      // An answer may take longer than any patience.
      return [sentAt, sentAt + random.pick([80_000, 2_000_000])];
    })((module, [sentAt, answeredAt]) => {
      const got = module.leaseFrom(sentAt, answeredAt);
      return got === sentAt
        ? null
        : {
            sentence: `A heartbeat was sent at ${clock(sentAt)} and answered at ${clock(answeredAt)}. The other is sure to be loyal from ${clock(sentAt)} on; leaseFrom answers ${clock(got)}.`,
            ...(got > sentAt && { costs: "half" }),
          };
    }),
  },
  {
    name: "is not longer than is safe, with a slow clock of its own and a fast one of the other node",
    costs: "half",
    points: 2,
    hint: 1,
    why: "The fast clock ends its patience after patience / (1 + ε) of true time. In this time, the leader’s slow clock advances by only (1 − ε) of it.",
    run: onTerms((module, terms) => {
      const [got, most] = [module.leaseLength(terms), bound(terms)];
      return got <= most ? null : `${termsText(terms)} A lease of ${got} µs is too long.`;
    }),
  },
  {
    name: "is as long as is safe",
    points: 1,
    hint: 1,
    why: "If a lease is shorter than needed, the leader often cannot answer. A lease of length 0 is no lease.",
    run: onTerms((module, terms) => {
      const [got, most] = [module.leaseLength(terms), bound(terms)];
      return got >= Math.floor(most) - 2 ? null : `${termsText(terms)} A lease of ${got} µs is too short.`;
    }),
  },
  {
    name: "lasts while a quorum of members is loyal",
    points: 2,
    hint: 2,
    why: "The other members cannot elect anybody without a loyal one. One loyal node is not enough, all are not needed, and nodes that are no members do not count.",
    run: withRandomInputs(
      (random, nth) => {
        const unusual = (["from 0 on", "many", "after an hour"] as const)[nth % 8];
        const drawn = drawHeartbeats(random, "majority", unusual);
        return nth === 3 ? { ...drawn, answers: [] } : drawn;
      },
      40,
      lastsUntil,
    ),
  },
  {
    name: "asks the quorums, which need not be majorities",
    points: 1,
    hint: 2,
    why: "Every group that could elect another leader must contain a loyal node. Phase-2 quorums guarantee this; phase-1 quorums need not.",
    run: withRandomInputs((random) => drawHeartbeats(random, "sizes"), 20, lastsUntil),
  },
];

function onTerms(look: Check<LeaseCalls, Terms>): Run<LeaseCalls> {
  return withRandomInputs<LeaseCalls, Terms>(
    // The first clocks do not drift, and the second patience is long.
    (random, nth) => ({
      ...drawTerms(random),
      ...(nth === 0 && { clockDrift: 0 }),
      ...(nth === 1 && { patience: anHour }),
    }),
    15,
  )(look);
}

interface Candidacy {
  readonly who: string;
  readonly role: WardRole;
  readonly candidate: number;
  readonly because?: string;
}

/** Checks whether each of these promises is refused, or given. */
function onCandidacies(
  isLoyal: boolean,
  draw: (leader: number, candidate: number, random: Random) => readonly Candidacy[],
): Run<LeaseCalls> {
  return alwaysAnswers(isLoyal, {
    inputs(random, nth) {
      const [one = 1, other = 2] = random.shuffle([1, 2, 3, 4, 226]);
      // Node 0 is a node, too: first the leader, and then the candidate.
      const [leader, candidate] = nth === 0 ? [0, one] : nth === 1 ? [one, 0] : [one, other];
      return draw(leader, candidate, random);
    },
    times: 6,
    ask: (module, { role, candidate }: Candidacy) => module.isLoyal(role, candidate),
    says: ({ candidate, who, because }, got) =>
      `Node ${candidate} asks ${who} for its promise. ${isLoyal ? "It must refuse" : `It may promise, because ${because}`}; isLoyal answers ${got}.`,
  });
}

/** Another case checks the length of the lease. This one checks only when it begins. */
function lastsUntil(module: LeaseCalls, { answers, quorums, terms }: Heartbeats): Problem {
  const since = loyalSince(answers, quorumSystem(quorums));
  const wanted = since === null ? null : since + module.leaseLength(terms);
  const got = module.leaseUntil(answers, quorums, terms);
  if (got === wanted) return null;
  const { acceptors } = quorums;
  const members = acceptors.toSorted((a, b) => a - b).map((node) => `node ${node} ${lastOf(node, answers)}`);
  const aboutNonMembers = answers.some(({ node }) => !acceptors.includes(node))
    ? " Answers of nodes that are no members do not count."
    : "";
  const asked = `${quorumsText(quorums)} The latest heartbeat that each has answered: ${members.join(", ")}.${aboutNonMembers}`;
  return since === null
    ? `${asked} That is no quorum of loyal members, so there is no lease; leaseUntil answers ${clock(got)}.`
    : `${asked} A quorum is loyal since ${clock(since)}: the lease lasts until ${clock(wanted)}; leaseUntil answers ${clock(got)}.`;
}

const lastOf = (node: number, answers: Heartbeats["answers"]): string => {
  const times = answers.filter((answer) => answer.node === node).map(({ sentAt }) => sentAt);
  return times.length === 0 ? "none" : `that of ${clock(Math.max(...times))}`;
};

export const clock = (time: number | null): string =>
  time === null ? "null" : `${(time / 1_000).toFixed(3)} ms`;

const quorumsText = (quorums: QuorumSpec): string => {
  const members = `{${quorums.acceptors.toSorted((a, b) => a - b).join(", ")}}`;
  return quorums.kind === "sizes"
    ? `Members are ${members}, phase 1 takes ${quorums.phase1} of them and phase 2 ${quorums.phase2}.`
    : `Members are ${members}, and a majority decides.`;
};

const bound = ({ patience, clockDrift }: Terms): number => (patience * (1 - clockDrift)) / (1 + clockDrift);

const termsText = (terms: Terms): string =>
  `Others are patient for ${terms.patience} µs by their clocks, and clocks may be wrong by ${100 * terms.clockDrift} %. By the leader's clock, at most ${Math.floor(bound(terms))} whole µs are safe.`;
