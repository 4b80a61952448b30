import { digestOf } from "../../../../../protocols/byzantine/index.ts";
import type { Random } from "../../../../../protocols/core/index.ts";
import type { Case, OldRun as Run } from "../../../exercise.ts";
import { alwaysAnswers } from "../../../cases.ts";
import { faultCounts, noise, place, prePrepare, votes, logText, type OrderedBatch } from "../inputs.ts";
import { primaryOf, type Backup, type PbftBackupModule, type PrePrepare } from "../reference.ts";

/** Castro and Liskov, *Practical Byzantine Fault Tolerance* (1999), section 4.2. */
export const prePrepareCases: readonly Case<PbftBackupModule>[] = [
  {
    name: "accepts what its primary orders between the water marks",
    points: 2,
    hint: { none: "The contract has it in one sentence." },
    why: "If a backup refuses without need, the request must wait for another view. Votes of others, and orders for other views or numbers, do not matter here.",
    run: judged(true, (here, backup, random) => [
      { backup, message: prePrepare(here), because: "nothing speaks against it." },
      {
        backup: { ...backup, log: noise(random, here) },
        message: prePrepare(here),
        because: "nothing in its log was ordered by this primary in this place.",
      },
      {
        backup: { ...backup, log: votes("prepare", here.ordering, here.backups.slice(0, 2 * here.faults)) },
        message: prePrepare(here),
        because: "the network may deliver prepares before the pre-prepare.",
      },
      {
        backup: { ...backup, log: [...noise(random, here), prePrepare(here)] },
        message: prePrepare(here),
        because: "it is the same again, and messages may come twice.",
      },
      { backup, message: prePrepare(here, { batch: [] }), because: "a batch may be empty: a null request." },
      {
        backup,
        message: prePrepare(here, { batch: [...here.batch, ...here.other] }),
        because: "a batch may have several requests.",
      },
    ]),
  },
  {
    name: "accepts nothing of another view, from another replica, or while it waits for a new view",
    points: 2,
    hint: { none: "The contract has it in one sentence." },
    why: "Each view has one primary, and everybody knows which. Other replicas may not order requests.",
    run: judged(false, (here, backup, random) => {
      const { faults, view, backups } = here;
      const cycle = 3 * faults + 1;
      return [
        ...[view + cycle, view + 1, Math.max(0, view - cycle), view - 1]
          .filter((other) => other !== view)
          .map((other) => ({
            backup,
            message: prePrepare(here, { view: other, replica: primaryOf(other, faults) }),
            because: "it is of another view.",
          })),
        ...[random.pick(backups), (here.primary + 1) % cycle].map((replica) => ({
          backup,
          message: prePrepare(here, { replica }),
          because: `replica ${here.primary} leads view ${view}.`,
        })),
        {
          backup: { ...backup, isActive: false },
          message: prePrepare(here),
          because: "until a new view begins there is nothing new.",
        },
      ];
    }),
  },
  {
    name: "accepts nothing outside of the water marks",
    points: 1,
    hint: { none: "The contract has it in one sentence." },
    why: "What is before a stable checkpoint is settled. And a faulty primary could use up all numbers at once and fill everybody’s memory.",
    run: judged(false, (here, backup, random) => {
      const { logSize } = backup;
      const start = [0, logSize + 1].map((sequence) => ({
        backup: { ...backup, low: 0 },
        message: prePrepare(here, { sequence }),
        because: `0 is the low water mark, and ${logSize} the high one.`,
      }));
      const low = here.sequence + random.integer(1, 5);
      const later = [low - 1, low, low + logSize + 1, low + logSize + random.integer(2, 1_000)].map(
        (sequence) => ({
          backup: { ...backup, low },
          message: prePrepare(here, { sequence }),
          because: `${low} is the low water mark, and ${low + logSize} the high one.`,
        }),
      );
      return [...later, ...start];
    }),
  },
  {
    name: "accepts no digest that belongs to another batch",
    costs: "half",
    points: 1,
    hint: { none: "The contract has it in one sentence." },
    why: "Others would vote for the digest, and execute something else.",
    run: judged(false, (here, backup) => [
      {
        backup,
        message: prePrepare(here, { digest: digestOf(here.other) }),
        because: `the digest is that of ${here.other[0]}, the batch is ${here.batch[0]}.`,
      },
      {
        backup,
        message: prePrepare(here, { batch: [...here.batch, ...here.other], digest: digestOf(here.batch) }),
        because: `the digest is that of ${here.batch[0]} alone, and ${here.other[0]} is in the batch, too.`,
      },
    ]),
  },
  {
    name: "accepts no second request for the same view and number",
    costs: "half",
    points: 2,
    hint: { none: "The contract has it in one sentence." },
    why: "The primary says “drains” to one half and “pumps” to the other. A backup that accepts both helps both to a quorum.",
    run: judged(false, (here, backup, random) => {
      const standing = prePrepare({ ...here, batch: here.other });
      const log = [...noise(random, here), standing, ...votes("prepare", standing, here.backups.slice(0, 1))];
      return [
        {
          backup: { ...backup, log: random.chance(0.5) ? log : [standing] },
          message: prePrepare(here),
          because: `it stands by ${here.other[0]} in this place.`,
        },
        {
          backup: {
            ...backup,
            log: [
              prePrepare(here, { sequence: here.sequence + 1 }),
              standing,
              prePrepare(here, { sequence: here.sequence + 2 }),
            ],
          },
          message: prePrepare(here),
          because: `it stands by ${here.other[0]} in this place.`,
        },
      ];
    }),
  },
];

interface Proposal {
  readonly backup: Backup;
  readonly message: PrePrepare;
  readonly because: string;
}

/** A backup in the same view, with the sequence number between its water marks. */
function backupAt(random: Random, { faults, view, sequence }: OrderedBatch): Backup {
  const logSize = random.integer(2, 20);
  if (sequence === 1) return { faults, view, isActive: true, low: 0, logSize, log: [] };
  const low = Math.max(0, sequence - random.pick([1, logSize, random.integer(1, logSize)]));
  return { faults, view, isActive: true, low, logSize, log: [] };
}

function judged(
  isAcceptable: boolean,
  draw: (here: OrderedBatch, backup: Backup, random: Random) => readonly Proposal[],
): Run<PbftBackupModule> {
  return alwaysAnswers(isAcceptable, {
    inputs: (random, nth) =>
      faultCounts.flatMap((faults) => {
        const here = place(random, faults, { isFirst: isAcceptable && nth === 4 });
        return draw(here, backupAt(random, here), random);
      }),
    times: isAcceptable ? 5 : 2,
    ask: (module, { backup, message }) => module.mayAccept(backup, message),
    says: ({ backup: { view, low, logSize, faults, isActive, log }, message, because }) =>
      `A backup in view ${view}${isActive ? "" : ", which has not begun"}, with ${faults} ${faults === 1 ? "fault" : "faults"}, water marks ${low} and ${low + logSize}, and in its log ${logText(log)}, ` +
      `${isAcceptable ? "should accept" : "should not accept"} ${logText([message])}: ${because}`,
  });
}
