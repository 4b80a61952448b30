import { digestOf } from "../../../../../protocols/byzantine/index.ts";
import { sameData, type Random } from "../../../../../protocols/core/index.ts";
import type { Case, OldRun as Run } from "../../../exercise.ts";
import { withRandomInputs } from "../../../cases.ts";
import { show } from "../../../sentences.ts";
import {
  faultCounts,
  place,
  placeOf,
  prePrepare,
  viewChanges,
  votes,
  logText,
  type OrderedBatch,
} from "../inputs.ts";
import {
  primaryOf,
  reference,
  type Certificate,
  type Log,
  type Order,
  type PbftBackupModule,
  type ViewChange,
} from "../reference.ts";

/** Section 4.4: the sets P and O. */
export const viewChangeCases: readonly Case<PbftBackupModule>[] = [
  {
    name: "reports what has prepared after its stable checkpoint, with 2f backups as proof",
    points: 2,
    hint: 2,
    why: "Somebody may have executed it. If it is not reported, the next view may order something else there.",
    run: reports((here, random, nth) => {
      const isFirst = here.view === 0;
      const stable = isFirst ? 0 : random.integer(3, 9);
      const before = isFirst ? [] : [stable - 1, stable];
      const after = [1, 2, 3, 4, 12].map((number) => stable + number);
      const log = random.shuffle([...before, ...after]).flatMap((sequence) =>
        agreed(random, placeOf(random, { ...here, sequence }), {
          isPrepared: nth === 1 || isFirst || random.chance(0.75),
        }),
      );
      return { stable, log: random.chance(0.5) ? log : random.shuffle(log) };
    }),
  },
  {
    name: "reports the latest view in which a number has prepared",
    points: 2,
    hint: 2,
    why: "Later views have considered what prepared before. And in the last view it may have been ordered without having prepared.",
    run: reports((here, random) => {
      const { view, sequence, batch, other } = here;
      const at = (later: number, words: readonly string[], number = sequence): OrderedBatch =>
        placeOf(random, { ...here, view: view + later, sequence: number, batch: words });
      const parts = [
        agreed(random, at(0, batch)),
        agreed(random, at(1, other)),
        agreed(random, at(2, ["hospital"]), { isPrepared: false }),
        // Another number, which prepared in the first of these views.
        agreed(random, at(0, ["hospital"], sequence + 1)),
        // And one that prepared again in the second view, with votes of other backups.
        agreed(random, at(0, ["lights"], sequence + 2)),
        agreed(random, at(1, ["lights"], sequence + 2)),
      ];
      return { stable: sequence - 1, log: random.shuffle(parts).flat() };
    }),
  },
  {
    name: "orders in a new view what has prepared at any replica, and null requests between",
    points: 2,
    hint: 2,
    why: "One report is enough, because others may not have seen it prepare. If nobody reports anything, nothing was executed there, and later numbers must not wait for it.",
    run: orders((random, nth) => {
      const { viewChanges: changes } = viewChanges(random, faultCounts[nth % 2], {
        isEarly: nth === 4,
        isLong: nth === 5,
        isFull: nth === 6,
        isAlone: nth === 7,
      });
      // Nobody has a stable checkpoint.
      if (nth === 9) return changes.map((one) => ({ ...one, stable: 0 }));
      // Clients may ask for the same thing twice.
      return nth === 8 ? changes.map((one) => ({ ...one, prepared: one.prepared.map(asDrains) })) : changes;
    }),
  },
  {
    name: "orders what has prepared in the latest view, whoever reports it",
    points: 1,
    hint: 2,
    why: "Two replicas may report the drains from an earlier view, and one the pumps from a later view. The later view counts.",
    run: orders((random, nth) => {
      const here = place(random);
      const { faults, sequence, batch, other, backups } = here;
      // As text, view 10 comes before view 9.
      const view = nth === 0 ? 9 : here.view;
      const proof = (later: number, words: readonly string[]) => ({
        view: view + later,
        sequence,
        digest: digestOf(words),
        backups: backups.filter((node) => node !== primaryOf(view + later, faults)).toSorted((a, b) => a - b),
      });
      const [early, late] = [proof(0, batch), proof(1, other)];
      const changes = backups.slice(0, 2 * faults + 1).map((replica, nth) => ({
        view: view + 3,
        replica,
        stable: sequence - 1,
        prepared: [nth === 0 ? late : early],
      }));
      return random.shuffle(changes);
    }),
  },
  {
    name: "orders nothing if there is nothing to continue",
    points: 1,
    hint: 2,
    why: "Everything up to the latest stable checkpoint is executed and proved, even if somebody still reports it.",
    run: withRandomInputs<PbftBackupModule, readonly ViewChange[]>((random) => {
      const { viewChanges: changes } = viewChanges(random);
      const most = Math.max(
        0,
        ...changes.flatMap(({ prepared }) => prepared.map(({ sequence }) => sequence)),
      );
      const stable = most + random.integer(0, 2);
      return changes.map((one, nth) => (nth === 1 ? { ...one, stable, prepared: [] } : one));
    }, 6)((module, changes) => {
      const got = module.ordersOf(changes);
      return got.length === 0
        ? null
        : `A new view with the view changes ${changes.map(viewChangeText).join("; ")} orders ${show(got)}; there is nothing to order.`;
    }),
  },
];

const asDrains = (certificate: Certificate): Certificate => ({
  ...certificate,
  digest: digestOf(["drains"]),
});

interface Report {
  readonly log: Log;
  readonly stable: number;
  readonly faults: number;
}

function reports(
  draw: (here: OrderedBatch, random: Random, nth: number) => Omit<Report, "faults">,
): Run<PbftBackupModule> {
  return withRandomInputs<PbftBackupModule, Report>((random, nth) => {
    const here = place(random, faultCounts[nth % 2], { isFirst: nth === 4 });
    return { faults: here.faults, ...draw(here, random, nth) };
  })((module, { log, stable, faults }) => {
    const wanted = reference.certificates(log, stable, faults);
    const reported = module
      .certificates(log, stable, faults)
      .map((certificate, nth) => asComplete(certificate, wanted[nth], faults));
    if (sameData(reported, wanted)) return null;
    const begin = `A backup with ${faults === 1 ? "one fault" : `${faults} faults`} and the stable checkpoint ${stable} makes a view change.`;
    const numbers = (all: readonly Certificate[]): string =>
      all.map(({ sequence }) => sequence).join(", ") || "none";
    if (numbers(reported) !== numbers(wanted)) {
      const odd = [...reported, ...wanted].find(
        ({ sequence }) =>
          reported.some((one) => one.sequence === sequence) !==
          wanted.some((one) => one.sequence === sequence),
      );
      const about = odd === undefined ? "" : ` ${logAt(log, odd.sequence)}`;
      return `${begin} It should report the numbers ${numbers(wanted)}; it reports ${numbers(reported)}.${about}`;
    }
    const nth = wanted.findIndex((certificate, place) => !sameData(certificate, reported[place]));
    const [got, best] = [reported[nth]!, wanted[nth]!];
    return `${begin} For number ${best.sequence}, it should report ${proof(best)}; it reports ${proof(got)}. ${logAt(log, best.sequence)}`;
  });
}

const proof = ({ view, digest, backups }: Certificate): string =>
  `that ${digest} has prepared in view ${view} with the backups ${backups.join(", ")}`;

const logAt = (log: Log, number: number): string =>
  `Its log has ${logText(log.filter(({ sequence }) => sequence === number))}.`;

/**
 * Adds all backups that prepared to a certificate with enough of them. Section 4.4 requires 2f matching
 * prepares of different backups, in any order, and more are also a proof.
 */
function asComplete(
  certificate: Certificate,
  complete: Certificate | undefined,
  faults: number,
): Certificate {
  const named = new Set(certificate.backups.filter((replica) => complete?.backups.includes(replica)));
  const isProof = named.size === certificate.backups.length && named.size >= 2 * faults;
  return isProof ? { ...certificate, backups: complete!.backups } : certificate;
}

/** A sequence number that has prepared, or lacks one prepare. */
function agreed(random: Random, here: OrderedBatch, { isPrepared = true } = {}): Log {
  const { ordering, backups, faults, primary } = here;
  const voters = isPrepared
    ? backups.slice(0, 2 * faults + random.integer(0, 1))
    : backups.slice(1, 2 * faults);
  const twice = voters.slice(0, 1);
  return [prePrepare(here), ...votes("prepare", ordering, [...voters, ...twice, primary])];
}

function orders(draw: (random: Random, nth: number) => readonly ViewChange[]): Run<PbftBackupModule> {
  return withRandomInputs<PbftBackupModule, readonly ViewChange[]>(draw)((module, changes) => {
    const [got, wanted] = [module.ordersOf(changes), reference.ordersOf(changes)];
    if (sameData(got, wanted)) return null;
    const stable = Math.max(...changes.map((change) => change.stable));
    const begin = `The latest stable checkpoint in the view changes is ${stable}.`;
    const nth = wanted.findIndex((order, place) => !sameData(order, got[place]));
    const [order, instead] = [wanted[nth], got[nth === -1 ? wanted.length : nth]];
    if (order === undefined)
      return `${begin} After number ${stable + wanted.length} nothing follows; ordersOf also orders ${orderText(instead)}.`;
    const reported = changes.flatMap(({ replica, prepared }) =>
      prepared
        .filter(({ sequence }) => sequence === order.sequence)
        .map(({ view, digest }) => `replica ${replica} reports that ${digest} has prepared in view ${view}`),
    );
    return `${begin} For number ${order.sequence}, ${reported.join(", ") || "nobody reports anything"}. The new view should order ${orderText(order)} there; in this place ordersOf has ${orderText(instead)}.`;
  });
}

const orderText = (order: Order | undefined): string =>
  order === undefined ? "nothing" : `${order.digest ?? "a null request"} at number ${order.sequence}`;

const viewChangeText = ({ replica, stable, prepared }: ViewChange): string =>
  `of ${replica}, stable ${stable}, with ${prepared.length === 0 ? "nothing prepared" : prepared.map(({ view, sequence, digest }) => `${digest} prepared at ${view}/${sequence}`).join(" and ")}`;
