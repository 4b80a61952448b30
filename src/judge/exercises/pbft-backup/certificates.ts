/** The certificates that a view change reports from a log (Castro and Liskov, section 4.4). */
import * as fc from "fast-check";
import { generated } from "../../core/generated.ts";
import {
  arranged,
  logOf,
  prePrepareStates,
  slot,
  strays,
  tallies,
  tally,
  type Slot,
  type Tally,
} from "./logs.ts";
import { evidenceText, labels, orderingText, replicasText, type Batch } from "./messages.ts";
import { reference, type Certificate, type PbftBackupModule } from "./reference.ts";

interface Report {
  readonly faults: number;
  readonly stable: number;
  /** Their sequence numbers count from `stable`. */
  readonly slots: readonly Slot[];
  readonly order: number;
}

const reportOf = (slots: readonly Partial<Slot>[], stable = 0): Report => ({
  faults: 1,
  stable,
  slots: slots.map(slot),
  order: 0,
});

/** Whether `got` is a valid version of `wanted`. It may name any 2f or more of the backups that prepared, in any order. */
function isProof(got: Certificate | undefined, wanted: Certificate, faults: number): boolean {
  if (got?.view !== wanted.view || got.sequence !== wanted.sequence || got.digest !== wanted.digest)
    return false;
  const named = wanted.backups.filter((backup) => got.backups.includes(backup));
  return named.length === got.backups.length && named.length >= 2 * faults;
}

const certificateText = (certificate: Certificate | undefined): string =>
  certificate === undefined
    ? "missing"
    : `for ${orderingText(certificate)}, and names ${replicasText(certificate.backups)}`;

export const reports = generated<PbftBackupModule, Report, readonly Batch[]>({
  labels,
  examples: [
    reportOf([]),
    ...tallies.map((prepares) => reportOf([{ prepares }])),
    ...prePrepareStates.map((state) => reportOf([{ prePrepare: state }])),
    ...[0, 1].flatMap((batch) =>
      [
        [0, 1],
        [1, 0],
        [9, 10],
        [10, 9],
      ].flatMap(([first, second]) =>
        (["enough", "one short"] as const).map((prepares) =>
          reportOf([{ view: first! }, { view: second!, batch, prepares, rotation: 1 }]),
        ),
      ),
    ),
    reportOf(
      [3, 2, 0, 1, -1, 12, 4, 5].map((sequence) => ({ sequence })),
      8,
    ),
  ],
  inputs: fc.record({
    faults: fc.constantFrom(1, 1, 2, 3),
    stable: fc.constantFrom(0, 8),
    slots: fc.array(
      fc.record({
        view: fc.constantFrom(0, 1, 4, 9, 10),
        sequence: fc.constantFrom(1, 1, 2, 2, 4, 0),
        batch: fc.nat(1),
        prePrepare: fc.constantFrom<Slot["prePrepare"]>("present", "present", "present", "twice", "missing"),
        prepares: tally,
        commits: fc.constantFrom<Tally>("none", "none", "enough"),
        strays,
        rotation: fc.nat(3),
      }),
      { maxLength: 5, size: "max" },
    ),
    order: fc.nat(4),
  }),
  count: 130,
  // The later view and the sequence number overflow, in either order of arrival.
  large: [0, 1].map((nth) =>
    reportOf([{ view: 2 ** 32 - nth }, { view: 2 ** 32 - 1 + nth, batch: 1 }], 2 ** 16 - 1),
  ),
  faults: { certificates: "reports" },
  play(module, { faults, stable, slots, order }, trial, batches) {
    // A backup accepts only one digest for each view and sequence number.
    const distinct = [
      ...new Map(
        slots.map((one) => [`${one.view} ${one.sequence}`, { ...one, sequence: stable + one.sequence }]),
      ).values(),
    ];
    const messages = distinct
      .filter(({ sequence }) => sequence > 0)
      .flatMap((one) => logOf(one, faults, batches));
    const log = arranged(messages, order);
    const wanted = reference.certificates(log, stable, faults);
    const got = module.certificates(log, stable, faults);
    const nth = [...wanted, undefined].findIndex((one, index) =>
      one === undefined ? index < got.length : !isProof(got[index], one, faults),
    );
    const isContested = new Set(distinct.map(({ sequence }) => sequence)).size < distinct.length;
    trial.check(isContested ? "reports the latest" : "reports", nth === -1, () => {
      const ordering = wanted[nth] ?? got[nth]!;
      return {
        sentence: `With f = ${faults} and the stable checkpoint ${stable}, certificate ${nth + 1} of the result is ${certificateText(got[nth])}. For ${orderingText(ordering)}, ${evidenceText(log, ordering, faults)}.`,
        expected:
          wanted
            .map(
              (one) =>
                `a certificate for ${orderingText(one)} that names at least ${2 * faults} of the ${replicasText(one.backups)}`,
            )
            .join("; then ") || "[]",
      };
    });
  },
});
