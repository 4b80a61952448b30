import { emptyArray, endOf, itemAt, itemsFrom, withItem } from "../../../protocols/core/index.ts";
import { defaultJoints } from "../../../protocols/joined-log/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import type { CapstoneModule } from "./port.ts";

export const reference: CapstoneModule = defaultJoints<string>();

/** Planted bugs, the most common ones first. */
export const mutants = variationsOf(reference, {
  ...inPlaceOf("acceptorAt", {
    "gives the acceptor the proposal of the last slot, whatever slot is requested": ({ promised, log }) => ({
      promised,
      accepted: itemAt(log, endOf(log) - 1),
    }),
    "never gives the acceptor its accepted proposal": ({ promised }) => ({ promised, accepted: null }),
    "uses the slot's accepted ballot as the promise": ({ log }, slot) => {
      const accepted = itemAt(log, slot);
      return { promised: accepted?.ballot ?? null, accepted };
    },
    "looks one slot too early": ({ promised, log }, slot) => ({ promised, accepted: itemAt(log, slot - 1) }),
  }),
  ...inPlaceOf("withAcceptor", {
    "stores accepted proposals, but not new promises": (memory, slot, state) => ({
      ...reference.withAcceptor(memory, slot, state),
      promised: memory.promised,
    }),
    "stores promises, but not accepted proposals": ({ log }, _, { promised }) => ({ promised, log }),
    "keeps only the most recently accepted proposal": ({ log }, slot, { promised, accepted }) => ({
      promised,
      log: accepted === null ? log : withItem(emptyArray, slot, accepted),
    }),
    "appends each accepted proposal to the log, whatever its slot": ({ log }, _, { promised, accepted }) => ({
      promised,
      log: accepted === null ? log : withItem(log, endOf(log), accepted),
    }),
    "never replaces an accepted proposal": (memory, slot, state) =>
      itemAt(memory.log, slot) === null
        ? reference.withAcceptor(memory, slot, state)
        : { promised: state.promised, log: memory.log },
  }),
  ...inPlaceOf("proposals", {
    "calls valuesToPropose from the slot that its proposer has filled": (
      { slot, promises },
      first,
      own,
      valuesToPropose,
    ) => [
      first,
      ...valuesToPropose(
        promises.map(({ accepted }) => accepted),
        slot,
        own,
      ),
    ],
    "proposes its clients' commands before the reported values": (campaign, first, own, valuesToPropose) => [
      first,
      ...valuesToPropose([], campaign.slot + 1, own),
      ...reference.proposals(campaign, first, [], valuesToPropose).slice(1),
    ],
    "omits `first` if it is a no-op": (campaign, first, own, valuesToPropose) =>
      reference.proposals(campaign, first, own, valuesToPropose).slice(first.kind === "no-op" ? 1 : 0),
    "passes only the first promise to valuesToPropose": ({ slot, promises }, first, own, valuesToPropose) =>
      reference.proposals({ slot, promises: promises.slice(0, 1) }, first, own, valuesToPropose),
    "leaves out the no-ops": (campaign, first, own, valuesToPropose) =>
      reference.proposals(campaign, first, own, valuesToPropose).filter(({ kind }) => kind !== "no-op"),
    "forgets its clients when it is elected": (campaign, first, _, valuesToPropose) =>
      reference.proposals(campaign, first, [], valuesToPropose),
  }),
  ...inPlaceOf("recovered", {
    "replays accepted values instead of chosen ones": (disk) => ({
      ...reference.recovered(disk),
      replay: itemsFrom(disk.log).map(({ item }) => item.value),
    }),
    "replays chosen values beyond a gap": (disk) => ({
      ...reference.recovered(disk),
      replay: itemsFrom(disk.chosen).map(({ item }) => item),
    }),
    "omits no-ops from the replay": (disk) => {
      const { replay, ...rest } = reference.recovered(disk);
      return { ...rest, replay: replay.filter(({ kind }) => kind !== "no-op") };
    },
  }),
  "hides the proposal accepted in slot 0": {
    acceptorAt: (memory, slot) =>
      slot === 0 ? { promised: memory.promised, accepted: null } : reference.acceptorAt(memory, slot),
  },
  ...inPlaceOf("recovered", {
    "restarts without its promise": (disk) => ({ ...reference.recovered(disk), promised: null }),
    "restarts without its log": (disk) => ({ ...reference.recovered(disk), log: emptyArray }),
    "restarts without its highest ballot": (disk) => ({
      ...reference.recovered(disk),
      highest: null,
    }),
  }),
});
