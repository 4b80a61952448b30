/** Narration and tables for the leaderless log, kept for notebooks from earlier releases. */
import {
  emptyArray,
  itemsFrom,
  majority,
  milliseconds,
  nodes as nodesOf,
  type Effect,
  type Phrasebook,
  type Protocol,
} from "../../../protocols/core/index.ts";
import {
  type Batch,
  type Batching,
  type Command,
  leaderlessLog,
  type LeaderlessLog,
} from "../../../protocols/leaderless-log/index.ts";
import { singleDecreePhrases } from "../../../protocols/single-decree/index.ts";
import { simulate, type Run } from "../../../engine/sim/index.ts";
import { exactly } from "../../../course/scenarios/effects.ts";
import { sumOf } from "../../../course/scenarios/scenario.ts";
import { filterEffects } from "../../../course/scenarios/scene.ts";
import { steadyNetwork, submit } from "../../../course/scenarios/schedule.ts";
import { rivalDesks, type DeskSummary } from "./rival-desks.ts";
import { bandra, kurla } from "../../../course/scenarios/wards.ts";

/** A leaderless log on three nodes, with one command per batch. */
export function threeDesks(batching?: Batching): Protocol<LeaderlessLog> {
  const wait = milliseconds(60);
  const protocol = leaderlessLog({
    quorums: majority(nodesOf(3)),
    size: 1,
    delay: 0,
    window: 1,
    retry: { patience: () => exactly(wait), backoff: () => exactly(wait) },
    ...(batching && { batching }),
  });
  const isNarrated = (effect: Effect<LeaderlessLog>): boolean =>
    effect.kind !== "decide" || effect.decision.kind === "answered" || effect.decision.kind === "applied";
  return { ...filterEffects(isNarrated, protocol), phrases: deskPhrases };
}

/**
 * Client 1 submits to Kurla, and shortly afterwards client 0 submits to Bandra. Both propose in slot 0, and
 * Kurla's batch is chosen.
 */
export const lostSlot = (): Run<LeaderlessLog> =>
  simulate<LeaderlessLog>({
    protocol: threeDesks(),
    nodes: ["Bandra", "Kurla", "Andheri"],
    seed: 1,
    network: steadyNetwork,
    // Bandra misses the accept request, and learns the slot's value from the others' votes.
    messageFaults: [
      {
        from: kurla,
        to: bandra,
        message: {
          kind: "accept",
          slot: 0,
          ballot: { round: 1, node: kurla },
          value: { desk: kurla, commands: [{ client: 1, number: 0, askedAt: 0 }] },
        },
      },
    ],
    schedule: [
      submit(kurla, { kind: "ask", client: 1, number: 0 }),
      submit(bandra, { kind: "ask", client: 0, number: 0 }, milliseconds(20)),
    ],
    untilTime: milliseconds(300),
  });

/** The phrasebook of the leaderless log. */
const deskPhrases: Phrasebook<LeaderlessLog> = {
  letter: ({ slot, ...message }, name) =>
    `${singleDecreePhrases.letter(withDescribedBatches(message), name)}, for slot ${slot},`,
  act: ({ slot, ...message }, name) =>
    `${singleDecreePhrases.act(withDescribedBatches(message), name)} in slot ${slot}`,
  wish: ({ client }) => `for the command of client ${client}`,
  decision: (decision) => {
    switch (decision.kind) {
      case "answered":
        return `answers client ${decision.client}: “done”`;
      case "applied":
        return `executes slot ${decision.slot}: ${describeBatch(decision.batch)}`;
      default:
        return decision.kind;
    }
  },
  card: {
    disk: (disk) =>
      Object.fromEntries(
        itemsFrom(disk ?? emptyArray).map(({ index, item: { acceptor } }) => [
          `voted in slot ${index}`,
          acceptor.accepted === null ? "no" : describeBatch(acceptor.accepted.value),
        ]),
      ),
    memory({ next, queue, underWay: inFlight }) {
      const mine = [...itemsFrom(inFlight).flatMap(({ item }) => item.commands), ...queue];
      return {
        "its list": mine.map(describeClient).join(", ") || "empty",
        ...(next > 0 && { executed: `slots below ${next}` }),
      };
    },
  },
};

type Inner = Parameters<typeof singleDecreePhrases.letter>[0];

/** Replaces the batches in a message with their descriptions. */
function withDescribedBatches(message: object): Inner {
  const { value, accepted } = message as {
    readonly value?: Batch;
    readonly accepted?: { readonly value: Batch } | null;
  };
  return {
    ...message,
    ...(value && { value: describeBatch(value) }),
    ...(accepted && { accepted: { ...accepted, value: describeBatch(accepted.value) } }),
  } as Inner;
}

const describeBatch = ({ commands }: Batch): string =>
  commands.length === 0 ? "nothing" : `the command of ${commands.map(describeClient).join(" and ")}`;

const describeClient = ({ client }: Command): string => `client ${client}`;

/** The commands in batches that lost their slot to another batch. */
export const displacedCommands = ({ settled }: DeskSummary): readonly Command[] =>
  settled.filter(({ mine, chosen }) => mine.desk !== chosen.desk).flatMap(({ mine }) => mine.commands);

/** A table row that shows what became of the commands in twenty runs. */
export function deskEvenings(batching: Batching): Readonly<Record<string, number>> {
  const runs = nodesOf(20).map(
    (index) => rivalDesks.run({ seed: index + 1, batching, trace: "off" }).summary,
  );

  const isLost = ({ lost }: DeskSummary, { client, number }: Command): boolean =>
    lost.some((other) => other.client === client && other.number === number);
  const forgotten = sumOf(
    runs,
    (run) => displacedCommands(run).filter((command) => isLost(run, command)).length,
  );
  return {
    commands: sumOf(runs, ({ asked }) => asked),
    "in a batch that lost its slot": sumOf(runs, (run) => displacedCommands(run).length),
    "of these, never executed": forgotten,
    "never proposed": sumOf(runs, ({ lost }) => lost.length) - forgotten,
    "twice in the log": sumOf(runs, ({ doubled }) => doubled.length),
  };
}
