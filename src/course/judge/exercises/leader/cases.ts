import {
  itemsFrom,
  majority,
  nodes,
  sameData,
  type Ballot,
  type Random,
} from "../../../../protocols/core/index.ts";
import {
  multiPaxosPhrases,
  type Rules,
  type SlotProposal,
  type Value,
} from "../../../../protocols/multi-paxos/index.ts";
import { multiPaxosModel } from "../../../../protocols/multi-paxos/model.ts";
import type { Case, OldRun as Run, Finding } from "../../exercise.ts";
import { modelCheck, searchUnlessLikeReference } from "../../model-check.ts";
import { withRandomInputs } from "../../cases.ts";
import {
  textLogProtocol,
  accepted,
  contest,
  freshNode,
  rivals,
  takeover,
  twice,
  contentOr,
  takeoverText,
  report,
  type Accepted,
  type Takeover,
} from "./inputs.ts";
import { reference, type TextLogNode, type LeaderModule } from "./mutants.ts";

const onNodes = withRandomInputs<LeaderModule, Accepted>(
  [accepted(0), accepted(0), accepted(0, true), accepted(60)],
  12,
);

/** Many promises, of which the last alone reports the last slot; or one promise with many reports. */
const crowded = [7, 1].map(
  (promises) =>
    (random: Random): Takeover =>
      takeover(random, { slots: 24, promises, reports: "one a slot" }),
);

/** Whatever value it picks for a slot, reports about other slots must not change it. */
const settlesEachAlone: Run<LeaderModule> = withRandomInputs<LeaderModule, Takeover>((random) =>
  takeover(random, { slots: 4 }),
)((module, one) => {
  const { promises, from, own } = one;
  const together = module.agenda(promises, from, own);
  for (let slot = from; slot <= lastReported(one); slot++) {
    const reports = promises.map((promise) => promise.filter((report) => report.slot === slot));
    const [alone] = module.agenda(reports, slot, []);
    if (alone !== undefined && sameData(alone, together[slot - from])) continue;
    return `${takeoverText(one, slot)} In slot ${slot} it proposes ${contentOr(together[slot - from])}; told of no other slot, it proposes ${contentOr(alone)}.`;
  }
  return null;
});

export const cases: readonly Case<LeaderModule>[] = [
  // Phase 1 for all slots at once (section 3 of *Paxos Made Simple*).
  {
    name: "asks about every slot that it has not applied",
    points: 1,
    hint: 3,
    why: "It may have accepted something that was not chosen. Another ward may have voted at a higher ballot in this slot.",
    run: onNodes((module, { state }) => {
      const { next } = state.replica;
      const got = module.asksFrom(state);
      return got === next
        ? null
        : {
            sentence: `A candidate that has applied all slots before ${next}, and accepted ${slotsText(state)}, should ask from slot ${next} on; it asks from ${got} on.`,
            ...(got < next && {
              why: "What it has applied is chosen, and it knows the value. Asking again is safe, but each answer is longer than it need be.",
            }),
          };
    }),
  },
  {
    name: "reports everything that it has accepted there, with the ballots",
    costs: "half",
    points: 1,
    hint: 3,
    why: "Each of these values may be chosen, with this very vote. The new leader must hear of it in this promise.",
    run: onNodes((module, { state, from, log }) => {
      const wanted = log.filter(({ slot }) => slot >= from);
      const got = bySlot(module.reports(state, from));
      return sameData(got, wanted)
        ? null
        : `An acceptor has votes in ${log.length} slots, from ${log[0]!.slot} to ${log.at(-1)!.slot}, and has applied all before ${state.replica.next}. It is asked about slot ${from} and all after it. ${difference(got, wanted)}`;
    }),
  },
  // Phase 2a, slot by slot (section 3 of *Paxos Made Simple*).
  {
    name: "proposes its clients’ commands where nothing is reported",
    points: 1,
    hint: 2,
    why: "If a quorum has accepted nothing there, nothing is chosen there, and nothing can be chosen at a lower ballot. The clients are waiting.",
    run: onSlots(
      [
        (random) => takeover(random, { slots: 0, own: "many" }),
        // No promise may have come, and no client.
        (random) => ({ ...takeover(random, { slots: 0, own: "many" }), promises: [] }),
        (random) => ({ ...takeover(random, { slots: 0 }), own: [] }),
      ],
      15,
      () => true,
    ),
  },
  {
    name: "puts its clients’ commands after the last reported slot",
    points: 1,
    hint: 2,
    why: "Each slot has one value. The reported value may be chosen, and clients are served in the order in which they asked.",
    run: onTakeovers(
      [{ slots: 3, own: "many", reports: "one a slot" }],
      (slot, takeover) => slot > lastReported(takeover),
    ),
  },
  {
    name: "proposes in each slot the value with the highest reported ballot",
    points: 2,
    hint: 1,
    why: "Only this value can be chosen (P2c). The first report, the last, or the most frequent one may be wrong.",
    run: onSlots(
      [...rivals.map((ballots) => (random: Random) => contest(random, ballots)), ...crowded, twice],
      5 * (rivals.length + crowded.length + 1),
      isReported,
    ),
  },
  {
    name: "treats each slot separately",
    points: 1,
    hint: 2,
    why: "Each slot is one run of Paxos. A ward with the highest vote in one slot may have an old vote in the next.",
    run: settlesEachAlone,
  },
  {
    name: "fills every gap with a no-op",
    points: 2,
    hint: 2,
    why: "An empty slot blocks all later slots. A client’s command in the gap would be executed before commands that other clients asked for earlier.",
    run: onTakeovers(
      [
        { slots: 6, gaps: 0.5, own: "many", reports: "one a slot" },
        { slots: 40, gaps: 0.9, own: "many", reports: "one a slot" },
      ],
      (slot, takeover) => slot < lastReported(takeover) && !isReported(slot, takeover),
    ),
  },
  {
    name: "leaves slots before `from` as they are",
    points: 1,
    hint: 2,
    why: "They are known already. An agenda that begins with another slot puts every value into the wrong place.",
    run: onTakeovers([{ early: 3, slots: 2, reports: "one a slot" }], isReported),
  },
  // The purpose of these functions: one slot, and two leaders, one after the other or at the same time.
  {
    name: "no run ends with two different values in one slot",
    points: 2,
    isRun: true,
    why: "If Bandra’s log says drains and Kurla’s log says pumps in the same slot, both have told their clients something different.",
    run: (module) =>
      searchUnlessLikeReference<LeaderModule>(reference, "one slot, two leaders", module, everyRun),
  },
];

type Extent = Parameters<typeof takeover>[1];

function onTakeovers(
  extents: readonly Extent[],
  isLookedAt: (slot: number, takeover: Takeover) => boolean,
): Run<LeaderModule> {
  return onSlots(
    extents.map((extent) => (random: Random) => takeover(random, extent)),
    15,
    isLookedAt,
  );
}

/** Tests only some slots of an agenda, so that one wrong idea fails one case. */
function onSlots(
  draws: readonly ((random: Random) => Takeover)[],
  times: number,
  isLookedAt: (slot: number, takeover: Takeover) => boolean,
): Run<LeaderModule> {
  return withRandomInputs(draws, times, (module, one) => {
    const { promises, from, own } = one;
    const [got, wanted] = [module, reference].map(({ agenda }) => agenda(promises, from, own)) as [
      Agenda,
      Agenda,
    ];
    const nth = Array.from({ length: Math.max(got.length, wanted.length) }, (_, nth) => nth).find(
      (nth) => isLookedAt(from + nth, one) && !sameData(got[nth], wanted[nth]),
    );
    if (nth === undefined) return null;
    const slot = from + nth;
    const twin = promises.flat().find((other) => other.slot < slot && sameData(other.value, wanted[nth]));
    const also = twin === undefined ? "" : ` The same is reported for slot ${twin.slot}.`;
    return {
      sentence: `${takeoverText(one, slot)}${also} In slot ${slot} it should propose ${contentOr(wanted[nth])}; it proposes ${contentOr(got[nth])}.`,
      // The reported value may be chosen.
      ...(got[nth] !== undefined && isReported(slot, one) && { costs: "half" }),
    };
  });
}

type Agenda = readonly Value<string>[];

function isReported(slot: number, { promises }: Takeover): boolean {
  return promises.flat().some((report) => report.slot === slot);
}

const lastReported = ({ promises, from }: Takeover): number =>
  Math.max(from - 1, ...promises.flat().map(({ slot }) => slot));

/** In order, and once each: a report that comes twice says nothing else. */
const bySlot = (reports: readonly SlotProposal<string>[]): readonly SlotProposal<string>[] =>
  reports
    .filter((report, nth) => reports.findIndex((other) => sameData(other, report)) === nth)
    .sort((a, b) => a.slot - b.slot);

/** The first slot that is reported wrongly. */
function difference(got: readonly SlotProposal<string>[], wanted: readonly SlotProposal<string>[]): string {
  const missing = wanted.find((one) => !got.some((other) => sameData(other, one)));
  const instead = got.find((one) => !wanted.some((other) => sameData(other, one)));
  if (missing === undefined) return `It reports ${report(instead!)}, and should not.`;
  const same = got.find(({ slot }) => slot === missing.slot);
  return `It should report ${report(missing)}; it reports ${same === undefined ? "nothing of that slot" : report(same)}.`;
}

const slotsText = (state: Accepted["state"]): string => {
  const slots = reference.reports(state, state.replica.next).map(({ slot }) => slot);
  return slots.length === 0 ? "nothing after them" : `proposals up to slot ${slots.at(-1)}`;
};

type LeaderRules = Pick<Rules<string, string, string>, "asksFrom" | "reports" | "adopts">;

/** Uses the exercise's functions as rules of the protocol, like its `leaderRules`. */
export function leaderRulesOf({ agenda, asksFrom, reports }: LeaderModule): LeaderRules {
  return {
    asksFrom,
    reports,
    adopts: (reported, slot) => {
      const promise = itemsFrom(reported).map(({ index, item }) => ({ slot: index, ...item }));
      return agenda([promise], slot, [])[0] ?? null;
    },
  };
}

/** Removes everything that these functions do not use, so that there are fewer different states. */
const asMemory = ({ promised, log, logStart, replica, snapshot }: TextLogNode): TextLogNode => ({
  ...freshNode,
  promised,
  log,
  logStart,
  replica,
  snapshot,
});

const bandra: Ballot = { round: 1, node: 0 };

const kurla: Ballot = { round: 1, node: 1 };

const everyRun = (module: LeaderModule): Finding | null => {
  const rules = leaderRulesOf({
    agenda: (...args) => module.agenda(...args),
    asksFrom: (state) => module.asksFrom(asMemory(state)),
    reports: (state, from) => module.reports(asMemory(state), from),
  });
  const model = multiPaxosModel({
    protocol: textLogProtocol({ quorums: majority(nodes(3)), rules }),
    nodes: ["Bandra", "Kurla", "Andheri"],
    slots: 1,
    asked: [
      { node: bandra.node, command: "drains" },
      { node: kurla.node, command: "pumps" },
    ],
    ballots: [bandra, kurla],
    states: "essential, nacks unsaid",
  });
  return modelCheck(model, multiPaxosPhrases);
};
