import { nodes, type Random } from "../../../../../protocols/core/index.ts";
import type { Case, OldRun as Run } from "../../../exercise.ts";
import { withRandomInputs, alwaysAnswers } from "../../../cases.ts";
import { faultCounts, newView, viewChanges, type Quorum } from "../inputs.ts";
import {
  primaryOf,
  type Certificate,
  type NewView,
  type Order,
  type PbftBackupModule,
  type ViewChange,
} from "../reference.ts";

/** Section 4.4: a backup verifies a new view. */
export const newViewCases: readonly Case<PbftBackupModule>[] = [
  {
    name: "enters a new view that is correct",
    points: 1,
    hint: 3,
    why: "A backup that believes no primary stands still for ever.",
    run: withRandomInputs<PbftBackupModule, Quorum>(
      (random, nth) =>
        viewChanges(random, faultCounts[nth % 2], { isEarly: nth === 4, isLong: nth === 5, isFull: nth > 6 }),
      12,
    )((module, quorum) => {
      const isBelieved = (viewChanges: readonly ViewChange[]): boolean =>
        module.isJustified(newView({ ...quorum, viewChanges }), quorum.faults);
      const { faults, view, viewChanges } = quorum;
      const bare = viewChanges.map((one) => ({ ...one, prepared: [] }));
      if (!isBelieved(bare))
        return `${inAGroup(faults)}, replica ${primaryOf(view, faults)} begins view ${view} with view changes from the replicas ${viewChanges.map(({ replica }) => replica).join(", ")}. Nothing has prepared at any of them. isJustified is false; it should be true.`;
      if (!isBelieved(viewChanges)) return whatIsRefused(quorum, isBelieved);
      // Another list of view changes, for a question that differs in its order of keys alone is not asked again.
      const sound = newView({ ...quorum, viewChanges: viewChanges.toReversed() });
      const turned = sound.orders.map(({ sequence, digest }) => ({ digest, sequence }));
      return module.isJustified({ ...sound, orders: turned }, faults)
        ? null
        : {
            sentence: `${inAGroup(faults)}, a new view ${view} is correct, and isJustified is true. If each of its orders is written as {digest, sequence} instead of {sequence, digest}, isJustified is false; it should be true again.`,
            why: "The order of keys in an object has no meaning, and another replica may write it differently. Compare the fields, not their texts.",
          };
    }),
  },
  {
    name: "does not enter a view whose orders do not follow from its view changes",
    costs: "half",
    points: 2,
    hint: 3,
    why: "The new primary may lie too. Everybody has the same signed messages, and can compute the orders again.",
    run: refuses((quorum, random) => {
      const sound = newView(quorum);
      const { orders } = sound;
      const at = random.integer(0, orders.length - 1);
      const gap = orders.findIndex(({ digest }) => digest === null);
      const last = orders.at(-1)!;
      const changed = (nth: number, change: Partial<Order>): readonly Order[] =>
        orders.map((order, place) => (place === nth ? { ...order, ...change } : order));
      const claims: readonly (readonly [string, readonly Order[]])[] = [
        ["something else is ordered than has prepared.", changed(orders.length - 1, { digest: "00000000" })],
        ["what has prepared has become a null request.", changed(orders.length - 1, { digest: null })],
        ["there is something instead of a null request.", changed(gap, { digest: "00000000" })],
        ["there is an empty digest instead of a null request.", changed(gap, { digest: "" })],
        ["there is one order more than follows.", [...orders, { ...last, sequence: last.sequence + 1 }]],
        ["the last order is missing.", orders.slice(0, -1)],
        ["one of the numbers is wrong.", changed(at, { sequence: orders[at]!.sequence + 7 })],
        ["nothing is ordered.", []],
      ];
      return claims.map(([because, wrong]) => ({ claim: { ...sound, orders: wrong }, because }));
    }),
  },
  {
    name: "enters only a view of its own primary, with view changes from 2f + 1 replicas for this view",
    points: 2,
    hint: 3,
    why: "With fewer, all replicas that know an executed request may be missing. And one liar can send its view change many times.",
    run: refuses((quorum, random) => {
      const { faults, view } = quorum;
      const sound = newView(quorum);
      const primary = primaryOf(view, faults);
      const impostor = random.pick(nodes(3 * faults + 1).filter((node) => node !== primary));
      const few = quorum.viewChanges.slice(0, 2 * faults);
      const asking = (changes: readonly ViewChange[]): NewView =>
        newView({ ...quorum, viewChanges: changes });
      const last = quorum.viewChanges[2 * faults]!;
      return [
        { claim: { ...sound, replica: impostor }, because: `replica ${impostor} begins view ${view}.` },
        { claim: asking(few), because: "one view change is missing." },
        { claim: asking([...few, few[0]!]), because: "one replica asks twice." },
        { claim: asking([...few, { ...last, view: view + 1 }]), because: "one has asked for the next view." },
        {
          claim: asking([...few, { ...last, view: view - 1, prepared: [] }]),
          because: "one has asked for the view before.",
        },
      ];
    }),
  },
  {
    name: "does not enter a view with certificates that prove nothing",
    costs: "half",
    points: 2,
    hint: 3,
    why: "Signatures show who said something, not that it is true. A liar could report something that never prepared, and the new view would order it.",
    run: refuses((quorum, random, nth) => {
      const { faults, view } = quorum;
      // The wrong certificate is at the end, at the beginning or in the middle of both lists.
      const place = [quorum.viewChanges.length - 1, 0, 1][nth]!;
      const at = [2, 0, 1][nth]!;
      const reported = quorum.viewChanges.flatMap(({ prepared }) => prepared);
      const asker = quorum.viewChanges[place]!;
      const numbers = [...new Set(reported.map(({ sequence }) => sequence))]
        .filter((number) => number > asker.stable)
        .toSorted((a, b) => a - b)
        .slice(-3);
      const reporter = {
        ...asker,
        prepared: numbers.map((number) => reported.find(({ sequence }) => sequence === number)!),
      };
      const first = reporter.prepared[at]!;
      const reporting = (prepared: readonly Certificate[]): NewView =>
        newView({
          ...quorum,
          viewChanges: quorum.viewChanges.map((one, nth) => (nth === place ? { ...one, prepared } : one)),
        });
      const withFirst = (change: Partial<Certificate>): NewView =>
        reporting(reporter.prepared.with(at, { ...first, ...change }));
      const few = first.backups.slice(0, 2 * faults - 1);
      const later = random.integer(1, 5);
      const backupsOf = (of: number): readonly number[] =>
        nodes(3 * faults + 1).filter((node) => node !== primaryOf(of, faults));
      return [
        {
          claim: withFirst({ backups: few }),
          because: `a certificate of replica ${reporter.replica} names the backups ${few.join(", ")}: one is missing.`,
        },
        {
          claim: withFirst({ backups: [...few, few[0]!] }),
          because: `a certificate of replica ${reporter.replica} names backup ${few[0]} twice, and lacks one.`,
        },
        {
          claim: withFirst({ view: 0, backups: backupsOf(0).slice(1, 2 * faults) }),
          because: `a certificate of replica ${reporter.replica} for view 0 lacks a backup.`,
        },
        {
          claim: withFirst({ backups: [...few, primaryOf(first.view, faults)].sort((a, b) => a - b) }),
          because: `a certificate of replica ${reporter.replica} for view ${first.view} counts replica ${primaryOf(first.view, faults)} among the backups, which is the primary of that view.`,
        },
        {
          claim: withFirst({ view, backups: backupsOf(view) }),
          because: "something has prepared in the view that is to begin.",
        },
        {
          claim: withFirst({ view: view + later, backups: backupsOf(view + later) }),
          because: "something has prepared in a view that is to come.",
        },
        {
          claim: reporting([{ ...first, sequence: reporter.stable }]),
          because: "a certificate is of what the checkpoint of the same replica covers.",
        },
        {
          claim: reporting([...reporter.prepared, { ...first, digest: "00000000" }]),
          because: "one replica reports two things for one number.",
        },
      ];
    }),
  },
];

interface Claim {
  readonly claim: NewView;
  readonly because: string;
}

const inAGroup = (faults: number): string =>
  `Among ${3 * faults + 1} replicas, of which ${faults} may be faulty`;

function refuses(
  draw: (quorum: Quorum, random: Random, nth: number) => readonly Claim[],
): Run<PbftBackupModule> {
  return alwaysAnswers(false, {
    inputs: (random, nth) =>
      faultCounts.flatMap((faults) =>
        draw(viewChanges(random, faults, { isFull: true }), random, nth).map((one) => ({ ...one, faults })),
      ),
    times: 3,
    ask: (module, { claim, faults }) => module.isJustified(claim, faults),
    says: ({ claim, faults, because }) =>
      `${inAGroup(faults)}, replica ${claim.replica} begins view ${claim.view} with ${claim.viewChanges.length} view changes. isJustified is true, though ${because}`,
  });
}

/** Names the certificate without which the new view is believed. */
function whatIsRefused(
  { faults, view, viewChanges }: Quorum,
  isBelieved: (viewChanges: readonly ViewChange[]) => boolean,
): string {
  const begin = `${inAGroup(faults)}, a new view ${view} is correct, and isJustified is false.`;
  for (const [place, { replica, prepared }] of viewChanges.entries()) {
    for (const certificate of prepared) {
      const only = viewChanges.map((one, nth) => ({
        ...one,
        prepared: nth === place ? [certificate] : [],
      }));
      if (isBelieved(only)) continue;
      const { sequence, backups } = certificate;
      return `${begin} It refuses what replica ${replica} reports: number ${sequence} has prepared in view ${certificate.view}, with the backups ${backups.join(", ")}. The primary of view ${certificate.view} is replica ${primaryOf(certificate.view, faults)}, and ${2 * faults} backups are a proof.`;
    }
  }
  return `${begin} It accepts each certificate alone, but not all of them together.`;
}
