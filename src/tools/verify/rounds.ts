import {
  mayCrash,
  runOutcome,
  SettingError,
  type Model,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import {
  dependsOnTime,
  namesOf,
  StepFault,
  WatchedClock,
  type ClientPlan,
} from "../../engine/check/index.ts";
import { ContractError, type Profile, type System } from "../../engine/rounds/index.ts";
import { modelReferee } from "./referee.ts";

/**
 * Prepares a model that was built with `withClients` for the search in rounds. Its own clients perform its own operations, and
 * every run stays within its bounds. A step that throws a {@link StepFault} ends its run with that fault as the cause.
 *
 * @throws SettingError if the model restricts the order of events, which the adversary would not respect.
 */
export function inRounds(
  model: Model<ProtocolTypes>,
  { servers, clients }: Pick<ClientPlan, "servers" | "clients">,
): {
  readonly system: System;
  readonly profile: Profile;
  /** Whether some step so far has depended on its clock, which stays at 0 in these runs. */
  readonly readsClock: () => boolean;
} {
  const { protocol, requests = [], crashes } = model;
  const restriction = restrictionOf(model);
  if (restriction !== null)
    throw new SettingError(
      `The search in rounds orders messages and timers freely, so it does not support ${restriction}. Remove that setting, or search the model instead.`,
    );
  const clock = new WatchedClock();
  let readsClock = false;
  const system: System = {
    names: namesOf(model),
    protocol: () => ({
      name: protocol.name,
      initial: (self) => protocol.initial(self),
      step(state, input, context) {
        try {
          const transition = protocol.step(state, input, clock.at(context.self, context.now, context.choose));
          // A repeated choice would draw from the run's random numbers, so the repetitions take the first option.
          const stepAt = (now: number) =>
            runOutcome(0, (choose) => protocol.step(state, input, { self: context.self, now, choose }))
              .result;
          if (clock.hasReadClock() && !readsClock) readsClock = dependsOnTime(stepAt(context.now), stepAt);
          return transition;
        } catch (error) {
          throw error instanceof StepFault ? new ContractError(error.message, { cause: error }) : error;
        }
      },
    }),
    workload() {
      const left = Map.groupBy(requests, ({ node }) => node);
      // A number as the name of an operation picks one of the node's remaining requests. Any other name picks the first.
      return (name, node) => {
        const requests = left.get(node) ?? [];
        return requests.splice((Number(name) || 0) % requests.length, 1)[0]?.request;
      };
    },
    properties: model.properties ?? [],
    stepInvariants: model.stepInvariants ?? [],
    referee: () => modelReferee(model),
    mayCrash: (node, isWithinStep) =>
      mayCrash(model, node) && !(isWithinStep && crashes?.strikes === "between steps"),
    hasFrozenClocks: true,
  };
  const profile: Profile = {
    servers: [servers],
    clients: [clients],
    snapshotEvery: [1],
    terms: [1, 2, 3, 4, 6],
    workloads: [["next"]],
    read: "next",
    hasCrashes: (crashes?.most ?? 0) > 0,
  };
  return { system, profile, readsClock: () => readsClock };
}

/** The setting with which a model restricts the order of events, if any. */
export function restrictionOf({
  network,
  timers,
  time,
  startAfter,
}: Pick<Model<ProtocolTypes>, "network" | "timers" | "time" | "startAfter">): string | null {
  if (startAfter !== undefined) return "`startAfter`";
  if (network?.kind === "fifo") return "a `fifo` network";
  if (timers === "when quiet") return '`timers: "when quiet"`';
  return time === undefined ? null : "`time`";
}
