/** Single calls of `requeue`. The contract determines the answer. */
import * as fc from "fast-check";
import { sameData } from "../../../protocols/core/index.ts";
import type { Command } from "../../../protocols/leaderless-log/index.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import type { Trial } from "../../core/trial.ts";
import {
  arrivalFields,
  chosenFor,
  Clients,
  commandsText,
  labels,
  losses,
  type Arrival,
  type Labels,
  type Outcome,
} from "./commands.ts";
import { reference } from "./mutants.ts";
import type { BatcherModule } from "./port.ts";
import { range } from "../../core/labels.ts";

interface Input {
  readonly family: number;
  readonly commands: readonly (Arrival & { readonly isQueued: boolean })[];
  readonly outcome: Outcome;
}

const inputs: fc.Arbitrary<Input> = fc.record({
  family: fc.nat(3),
  commands: fc.array(
    fc.record({ ...arrivalFields, isQueued: fc.constantFrom(false, false, false, true, true) }),
    {
      maxLength: 7,
      size: "max",
    },
  ),
  outcome: fc.constantFrom<Outcome>("won", "won", "other proposer", ...losses),
});

const sent = (...clients: readonly number[]) =>
  clients.map((client) => ({ client, after: 0, isQueued: false }));
const queued = (client: number) => ({ client, after: 0, isQueued: true });

const examples: readonly Input[] = [
  ...range(4).flatMap((family) =>
    ["won" as const, ...losses].map((outcome) => ({ family, commands: sent(0), outcome })),
  ),
  { family: 1, commands: [...sent(0), queued(0)], outcome: "won" },
  { family: 1, commands: [...sent(0), queued(0)], outcome: "other proposer" },
];

const large = (["won", "other proposer"] as const).flatMap((outcome): Input[] => [
  { family: 0, commands: [...sent(...range(70)), ...range(70).map(queued)], outcome },
  ...[0, 1].map((client) => ({ family: 4, commands: [...sent(client), queued(client)], outcome })),
]);

function play(module: BatcherModule, input: Input, trial: Trial, families: Labels): void {
  const family = families[input.family]!;
  const clients = new Clients(family);
  const [queue, commands]: [Command[], Command[]] = [[], []];
  for (const arrival of input.commands) {
    const command = clients.next(arrival);
    // A client's commands leave the queue in order.
    const isQueued = arrival.isQueued || queue.some(({ client }) => client === command.client);
    (isQueued ? queue : commands).push(command);
  }
  const mine = { proposer: family.proposer, commands };
  const chosen = chosenFor(mine, input.outcome, family);
  const [got, wanted] = [module.requeue(queue, mine, chosen), reference.requeue(queue, mine, chosen)];
  const isWon = sameData(mine, chosen);
  const isComplete =
    got.length === wanted.length && wanted.every((one) => got.some((other) => sameData(one, other)));
  const isInterleaved = !sameData(wanted, [...commands, ...queue]);
  const winner = isWon
    ? "that batch is chosen"
    : `${chosen.proposer === mine.proposer ? "a batch that it proposed before a restart" : `a batch of proposer ${chosen.proposer}`} is chosen, with ${commandsText(chosen.commands)}`;
  trial.check(isWon ? "won" : isComplete && isInterleaved ? "merged" : "lost", sameData(got, wanted), () => ({
    sentence: `Your proposer has proposed ${commandsText(commands)}, and ${winner}. The queue should now hold ${commandsText(wanted)}, but it holds ${commandsText(got)}.`,
    expected: literal(wanted),
    ...(!isWon &&
      isComplete && {
        why: "Commands are served in the order of their arrival, and those of a lost batch keep their place in that order.",
      }),
  }));
}

export const decisions = generated<BatcherModule, Input, Labels>({
  labels,
  examples,
  inputs,
  count: 400,
  large,
  faults: { requeue: "lost" },
  play,
});
