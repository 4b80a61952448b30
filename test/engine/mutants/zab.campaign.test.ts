import { itemsFrom, type Protocol } from "../../../src/protocols/core/index.ts";
import { compareZxids, defaultRules, zab, type Configuration } from "../../../src/protocols/zab/index.ts";
import {
  keyValueStore,
  type KeyValueCommand,
  type KeyValueState,
} from "../../../src/protocols/services/index.ts";
import { mapZab, type MapZab as V } from "../../protocols/conformance/zab-candidate.ts";
import { testByStorms, inLogStorms, type Trial, type Trials } from "./by-storms.ts";
import { withoutDisk } from "./changes.ts";

type Options = Configuration<KeyValueState, KeyValueCommand, string | null | boolean>;

const sound = defaultRules<KeyValueState, KeyValueCommand, string | null | boolean>();

const among = (processes: number, options: Omit<Options, "processes" | "service"> = {}): Protocol<V> =>
  zab({ processes, service: keyValueStore, snapshotEvery: 5, ...options });

const trialOf = (processes: number, protocol: Protocol<V>): Trial =>
  inLogStorms({ ...mapZab("variant", processes), protocol });

const withRules = (processes: number, rules: NonNullable<Options["rules"]>): Trial =>
  trialOf(processes, among(processes, { rules }));

const mutants: Trials = {
  "what a deposed leader proposed is kept, after the new leader's history": withRules(3, {
    synchronised: (state, _epoch, history) => (history.length <= state.length ? null : history),
  }),
  "a leader takes the latest epoch that there was": withRules(3, {
    nextEpoch: (accepted) => Math.max(1, ...accepted),
    mayAccept: (accepted, epoch) => epoch >= accepted.epoch,
  }),
  "transactions are delivered as their commits come, past those before": withRules(3, {
    deliversNext: ({ log, length, replica }, committed) => {
      const found = itemsFrom(log, replica.delivered).find(
        ({ index, item }) => index < length && compareZxids(item.zxid, committed) === 0,
      );
      return found?.index ?? null;
    },
  }),
  "a follower takes proposals of any epoch, from any leader": withRules(3, {
    takes: ({ role }) => role.kind === "following",
  }),
  "the history is not written to disk": trialOf(3, withoutDisk(among(3))),
};

const rightVariants: Trials = {
  "frequent snapshots": trialOf(3, among(3)),
  "no snapshots": trialOf(3, among(3, { snapshotEvery: Infinity })),
  "epochs with gaps between them": withRules(3, {
    nextEpoch: (accepted) => sound.nextEpoch(accepted) + 2,
  }),
  "a leader that waits for all to synchronise before it broadcasts": withRules(3, {
    mayBroadcast: (synchronised) => synchronised === 3,
  }),
};

testByStorms({ mutants, rightVariants, patience: 2_000, storms: 60 });
