import { digestOf } from "../../../../../protocols/byzantine/index.ts";
import type { NodeId, Random } from "../../../../../protocols/core/index.ts";
import type { Case, OldRun as Run } from "../../../exercise.ts";
import { alwaysAnswers } from "../../../cases.ts";
import {
  faultCounts,
  placeText,
  noise,
  place,
  prePrepare,
  votes,
  logText,
  type OrderedBatch,
} from "../inputs.ts";
import { primaryOf, type Log, type Ordering, type PbftBackupModule, type Vote } from "../reference.ts";

/** *prepared* and *committed-local* (Castro and Liskov, section 4.2). */
export const prepareCommitCases: readonly Case<PbftBackupModule>[] = [
  {
    name: "a request has prepared with the primary’s order and 2f matching backups",
    points: 1,
    hint: 1,
    why: "Together with the primary they are a quorum, so no other request can get a quorum there. Prepares may arrive before the pre-prepare, or twice.",
    run: judged("isPrepared", true, (here, random) => [
      { log: [prePrepare(here), ...prepares(here)], because: "nothing is missing." },
      {
        log: [prePrepare(here), ...prepares(here), ...prepares(here).slice(0, 1), ...noise(random, here)],
        because: "nothing is missing, whatever else there is.",
      },
      // With the first log, each backup is among those that are just enough.
      {
        log: [prePrepare(here), ...votes("prepare", here.ordering, here.backups.slice(-2 * here.faults))],
        because: "nothing is missing.",
      },
      { log: [prePrepare(here), ...prepares(here, 1)], because: "all backups stand by it." },
    ]),
  },
  {
    name: "it has not prepared with fewer backups, or with votes that do not match",
    costs: "half",
    points: 2,
    hint: 1,
    why: "One of the backups may lie. With one vote less, another quorum may have agreed on something else.",
    run: judged("isPrepared", false, (here) => {
      const { backups, faults, primary, ordering } = here;
      const ordered = prePrepare(here);
      const enough = backups.slice(0, 2 * faults);
      return [
        ...nearMisses("prepare", here, enough).map(({ log, because }) => ({
          log: [ordered, ...log],
          because,
        })),
        {
          log: [ordered, ...votes("prepare", ordering, [primary, ...enough.slice(1)])],
          because: "the primary's prepare is no second voice beside its pre-prepare.",
        },
      ];
    }),
  },
  {
    name: "it has not prepared without this backup’s own pre-prepare",
    points: 1,
    hint: 1,
    why: "The others say that they have it. But this backup does not know which request the digest belongs to.",
    run: judged("isPrepared", false, (here) => {
      const { view, sequence, other, faults } = here;
      const voted = prepares(here, 1);
      return [
        { log: voted, because: "there is no pre-prepare." },
        {
          log: [prePrepare({ ...here, batch: other }), ...voted],
          because: "the pre-prepare is for something else.",
        },
        {
          log: [prePrepare(here, { view: view - 1, replica: primaryOf(view - 1, faults) }), ...voted],
          because: "the pre-prepare is of another view.",
        },
        {
          log: [prePrepare(here, { sequence: sequence + 1 }), ...voted],
          because: "the pre-prepare is for another number.",
        },
      ];
    }),
  },
  {
    name: "a request is committed if it has prepared, and 2f + 1 replicas say so",
    points: 1,
    hint: 1,
    why: "The backup’s own commit counts, and so does the primary’s, which has not said this before.",
    run: judged("isCommittedLocal", true, (here, random) => {
      const { backups, primary, ordering, faults } = here;
      const log = [prePrepare(here), ...prepares(here)];
      return [
        {
          log: [...log, ...votes("commit", ordering, [primary, ...backups.slice(-2 * faults)])],
          because: "a quorum with the primary in it says so.",
        },
        {
          log: [
            ...log,
            ...noise(random, here),
            ...votes("commit", ordering, backups.slice(0, 2 * faults + 1)),
          ],
          because: "a quorum says so.",
        },
      ];
    }),
  },
  {
    name: "it is not committed with fewer commits, or with commits that do not match",
    costs: "half",
    points: 2,
    hint: 1,
    why: "Prepared means that nothing else can be ordered here in this view. Committed means that the next view will know it too.",
    run: judged("isCommittedLocal", false, (here) => {
      const log = [prePrepare(here), ...prepares(here, 1)];
      return nearMisses("commit", here, [here.primary, ...here.backups.slice(0, 2 * here.faults)]).map(
        (one) => ({ log: [...log, ...one.log], because: one.because }),
      );
    }),
  },
  {
    name: "it is not committed if it has not prepared here",
    points: 1,
    hint: 1,
    why: "The definition needs both. What others have is not in this replica’s log.",
    run: judged("isCommittedLocal", false, (here) => {
      const { ordering, primary, backups, faults } = here;
      const all = votes("commit", ordering, [primary, ...backups]);
      return [
        {
          log: [prePrepare(here), ...votes("prepare", ordering, backups.slice(0, 2 * faults - 1)), ...all],
          because: "a prepare is missing.",
        },
        { log: [...prepares(here, 1), ...all], because: "the pre-prepare is missing." },
      ];
    }),
  },
];

type Predicate = "isPrepared" | "isCommittedLocal";

interface Evidence {
  readonly log: Log;
  readonly because: string;
}

function judged(
  predicate: Predicate,
  isSo: boolean,
  draw: (here: OrderedBatch, random: Random) => readonly Evidence[],
): Run<PbftBackupModule> {
  return alwaysAnswers(isSo, {
    inputs: (random, nth) =>
      faultCounts.flatMap((faults) => {
        const here = place(random, faults, { isFirst: isSo && nth === 3 });
        return draw(here, random).map(({ log, because }) => ({ here, log: random.shuffle(log), because }));
      }),
    times: isSo ? 4 : 2,
    ask: (module, { here, log }) => module[predicate](log, here.ordering, here.faults),
    says: ({ here, log, because }) =>
      `${placeText(here)}, ${here.ordering.digest} ${isSo ? "should be" : "should not be"} ${predicate === "isPrepared" ? "prepared" : "committed"}: ${because} The log has ${logText(log)}.`,
  });
}

/** Votes of which one does not count, each time for another reason. */
function nearMisses(
  kind: Vote["kind"],
  { ordering, faults, other }: OrderedBatch,
  voters: readonly NodeId[],
): readonly Evidence[] {
  const last = voters.slice(-1);
  const all = votes(kind, ordering, voters.slice(0, -1));
  const { view, sequence } = ordering;
  const instead: readonly (readonly [string, Ordering])[] = [
    ["is for another digest", { ...ordering, digest: digestOf(other) }],
    ["is of a later view", { ...ordering, view: view + 1 }],
    ["is of a view with the same primary", { ...ordering, view: view + 3 * faults + 1 }],
    ["is for another number", { ...ordering, sequence: sequence + 1 }],
  ];
  return [
    { log: all, because: "it lacks one vote." },
    { log: [...all, ...all], because: "some votes came twice." },
    ...instead.map(([what, wrong]) => ({
      log: [...all, ...votes(kind, wrong, last)],
      because: `one of the votes ${what}.`,
    })),
    {
      log: [...all, ...votes(kind === "prepare" ? "commit" : "prepare", ordering, last)],
      because: `one of the votes is no ${kind}.`,
    },
  ];
}

/** Exactly enough prepares, unless there shall be more. */
const prepares = ({ ordering, backups, faults }: OrderedBatch, more = 0): readonly Vote[] =>
  votes("prepare", ordering, backups.slice(0, 2 * faults + more));
