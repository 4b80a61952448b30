import type { LogEntry } from "../../../course/scenarios/multi-paxos/unheard-payments.ts";
import { inPlaceOf, variationsOf } from "../../core/exercise.ts";

export interface CompactionModule {
  readonly mayForget: (entry: LogEntry) => boolean;
}

export const reference: CompactionModule = {
  mayForget: ({ slot, snapshotBelow, needs }) =>
    slot < snapshotBelow && needs.every((first) => first === null || slot < first),
};

type MayForget = CompactionModule["mayForget"];

const isNeeded: MayForget = ({ slot, needs }) => needs.some((first) => first !== null && slot >= first);

/** Solutions that delete too much, and then those that delete too little. */
export const mutants = variationsOf<CompactionModule>(reference, {
  ...inPlaceOf("mayForget", {
    "keeps only the exact slots that other nodes ask for, like the stub": ({ slot, needs }) =>
      !needs.includes(slot),
    "deletes every entry": () => true,
    "deletes an entry as soon as it is chosen": (entry) => entry.slot < entry.chosenBelow && !isNeeded(entry),
    "deletes an entry as soon as all other nodes have it": (entry) => !isNeeded(entry),
    "also deletes the first slot after the snapshot": (entry) =>
      entry.slot <= entry.snapshotBelow && !isNeeded(entry),
    "deletes slot 0 without a snapshot": (entry) =>
      (entry.slot === 0 || entry.slot < entry.snapshotBelow) && !isNeeded(entry),
    "deletes entries that other nodes need": ({ slot, snapshotBelow }) => slot < snapshotBelow,
    "deletes an entry once one other node has it": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow && needs.some((first) => first === null || slot < first),
    "ignores the nodes that are listed after a silent one": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow &&
      [...needs, null].slice(0, [...needs, null].indexOf(null)).every((first) => slot < first!),
    "deletes an entry once most other nodes have it": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow &&
      2 * needs.filter((first) => first === null || slot < first).length > needs.length,
    "deletes the first slot that another node needs": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow && needs.every((first) => first === null || slot <= first),
    "treats a node that needs slot 0 as silent": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow && needs.every((first) => !first || slot < first),
    "never deletes anything": () => false,
    "waits for silent nodes": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow && needs.every((first) => first !== null && slot < first),
    "keeps the last slot of the snapshot": (entry) =>
      entry.slot < entry.snapshotBelow - 1 && !isNeeded(entry),
  }),
});
