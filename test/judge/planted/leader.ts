import { variationsOf } from "../../../src/judge/core/exercise.ts";
import {
  adopting,
  choosing,
  highestBy,
  reading,
  reference,
  serving,
  highest,
  ownSlots,
} from "../../../src/judge/exercises/leader/mutants.ts";
import { commandsIn } from "../../../src/protocols/multi-paxos/index.ts";

export const planted = variationsOf(reference, {
  "proposes five of its own commands at most": serving((own) => own.slice(0, 5)),
  "gives up after a gap of three slots": adopting((values, isGap) => {
    const end = values.findIndex((_, nth) => [0, 1, 2, 3].every((back) => nth >= back && isGap(nth - back)));
    return end < 0 ? values : values.slice(0, end);
  }),
  "reads the first four promises": reading((promises) => promises.slice(0, 4)),
  "reads the first eight reports of a promise": reading((promises) =>
    promises.map((promise) => promise.slice(0, 8)),
  ),
  "packs a ballot into one number, 100 times the round plus the node": choosing(
    highestBy((a, b) => 100 * a.round + a.node > 100 * b.round + b.node),
  ),
  "reports 32 slots at most": {
    reports: (state, from) => reference.reports(state, from).slice(0, 32),
  },
});

export const contrived = variationsOf(reference, {
  "fills a gap with the value before it": adopting((reported, isGap) => {
    const values = [...reported];
    for (const nth of values.keys()) if (nth > 0 && isGap(nth)) values[nth] = values[nth - 1]!;
    return values;
  }),
  "drops its own commands of clients that have a command in a reported slot": {
    valuesToPropose: (promises, from, own) => {
      const reported = reference.valuesToPropose(promises, from, []);
      const clients = reported.flatMap(commandsIn).map(({ client }) => client);
      return [...reported, ...ownSlots(own.filter(({ client }) => !clients.includes(client)))];
    },
  },
  "drops its own commands that have the same content as a reported one": {
    valuesToPropose: (promises, from, own) => {
      const reported = reference.valuesToPropose(promises, from, []);
      const texts = reported.flatMap(commandsIn).map(({ command }) => command);
      return [...reported, ...ownSlots(own.filter(({ command }) => !texts.includes(command)))];
    },
  },
  "sorts its own commands by client": serving((own) => own.toSorted((a, b) => a.client - b.client)),
  "splits a reported batch into slots": adopting((values) =>
    values.flatMap((value) =>
      value.kind === "commands" && value.commands.length > 1 ? ownSlots(value.commands) : [value],
    ),
  ),
  "puts a no-op where an empty batch is reported": choosing((reports) => {
    const value = highest(reports);
    return value?.kind === "commands" && value.commands.length === 0 ? null : value;
  }),
  "merges all reports of a slot into one batch": choosing((reports) => {
    const commands = reports.flatMap(({ value }) => commandsIn(value));
    return commands.length === 0 ? null : { kind: "commands", commands };
  }),
  "does not report empty batches": {
    reports: (state, from) =>
      reference
        .reports(state, from)
        .filter(({ value }) => value.kind !== "commands" || value.commands.length > 0),
  },
  "does not report what it has accepted from the node that asks": {
    reports: (state, from) =>
      reference.reports(state, from).filter(({ ballot }) => ballot.node !== state.promised?.node),
  },
});
