import { array, object } from "valibot";
import {
  soundBatching,
  type Batch,
  type Batching,
  type BatchingInput,
  type Command,
} from "../../../../protocols/leaderless-log/index.ts";
import { formatDuration, milliseconds, sameData, type Random } from "../../../../protocols/core/index.ts";
import { rivalDesks, type DeskSummary } from "../../../scenarios/throughput/rival-desks.ts";
import { exerciseOfFunctions, type OldRun as Run, type Problem } from "../../exercise.ts";
import { whole } from "../../shapes.ts";
import { inScenario, unsafe, withRandomInputs, likeReference } from "../../cases.ts";
import { show } from "../../sentences.ts";
import { mutants, type BatcherModule } from "./mutants.ts";
import { drawDesk, drawLoss, drawRow, type Loss, type Scene } from "./inputs.ts";

const fewer = (size: number): number => size - 1;
const enough = (size: number): number => size + 2;
const half = (delay: number): number => Math.floor(delay / 2);

const whyHeld =
  "That command may lose its slot, and be proposed again in a later one. Then the client’s commands would be in the wrong order.";

const commands = array(object({ client: whole, number: whole, askedAt: whole }));

/**
 * The six rules of the exercise, and the rule of van Renesse and Altinbuken (2015, section 2.1) for slots that
 * another proposer won.
 */
export const exercise = exerciseOfFunctions<BatcherModule>("batcher", {
  harm: "a command can be executed twice",
  answers: { nextBatch: commands, afterDecision: commands },
  cases: [
    {
      name: "sends a full batch at once, the oldest commands first",
      points: 1,
      hint: 1,
      why: "A full batch does not get fuller. And if the oldest commands are not first, some may wait for ever.",
      run: onDesks(
        { waiting: enough, waited: half },
        { waiting: (size) => size, waited: half },
        { waiting: enough, waited: half, size: 1 },
        { waiting: enough, waited: half, size: 60 },
      ),
    },
    {
      name: "waits for more commands until one of the batch has waited for `delay`",
      points: 1,
      hint: 1,
      why: "A slot costs the same for one command as for fifty. Another command may come in a moment, and save a slot.",
      run: onDesks(
        { waiting: fewer, waited: half },
        { waiting: fewer, waited: (delay) => delay - 1 },
        { waiting: fewer, waited: half, busy: { count: 1, waited: (delay) => 2 * delay } },
        { waiting: () => 1, waited: half, busy: { count: 1, waited: (delay) => 2 * delay }, size: 5 },
      ),
    },
    {
      name: "sends what is there when a command has waited for `delay`",
      points: 2,
      hint: 1,
      why: "Perhaps no other command ever comes. A single command at night must not wait until morning.",
      run: onDesks(
        { waiting: fewer, waited: (delay) => delay },
        { waiting: () => 1, waited: (delay) => delay + 1 },
        { waiting: fewer, waited: (delay) => 3 * delay },
        { waiting: () => 1, waited: (delay) => delay, isAtStart: true },
        { waiting: () => 1, waited: () => 0, delay: 0 },
        { waiting: fewer, waited: () => 1_000, delay: 0 },
      ),
    },
    {
      name: "sends nothing while the window is full",
      points: 1,
      hint: 1,
      why: "Each batch under way may lose its slot. And nobody may be further ahead of the decided slots than the window.",
      run: onDesks(
        { waiting: enough, waited: half, isCrowded: true },
        { waiting: fewer, waited: (delay) => 2 * delay, isCrowded: true },
      ),
    },
    {
      name: "holds back a client that has a command under way",
      points: 2,
      hint: 2,
      why: whyHeld,
      run: withRandomInputs<BatcherModule, BatchingInput>(
        drawDesks(
          { waiting: enough, waited: half, busy: { count: 2, waited: half } },
          { waiting: () => 0, waited: half, busy: { count: 3, waited: (delay) => 2 * delay } },
        ),
        24,
        // The next case judges how the others go on.
      )((module, desk) => (heldIn(module.nextBatch(desk), desk) ? closesWhatItShould(module, desk) : null)),
    },
    {
      name: "does not hold back other clients because of it",
      points: 1,
      hint: 2,
      why: "Clients with nothing under way are not affected. Their commands can be sent in a full batch, or when `delay` is over.",
      run: onDesks(
        { waiting: enough, waited: half, busy: { count: 1, waited: (delay) => delay - 1 } },
        { waiting: enough, waited: half, busy: { count: 2, waited: half } },
        { waiting: fewer, waited: (delay) => delay, busy: { count: 2, waited: (delay) => delay + 1 } },
      ),
    },
    {
      name: "puts several commands of one client into one batch, in order",
      points: 1,
      hint: 2,
      why: "All commands of a batch are chosen together, in order, or none is. This is safe, and saves a slot.",
      run: withRandomInputs(drawRow, 24, closesWhatItShould),
    },
    {
      name: "recognises its own batch when it is chosen",
      points: 1,
      hint: 3,
      why: "Its commands are in the log. If they return to the queue, they are executed twice.",
      run: onLosses(
        (module, { queue, mine }) => module.afterDecision(queue, mine, sentBack(mine)),
        ({ queue, mine }) =>
          `${lineText(queue)}, and the batch of ${names(mine.commands)} was chosen as it was proposed.`,
      ),
    },
    {
      name: "returns a batch that lost its slot to its place in the queue",
      points: 2,
      hint: 3,
      why: "The slot was decided for another desk. Only this desk knows these commands, and they have waited long.",
      run: onLosses(
        (module, { queue, mine, theirs }) => module.afterDecision(queue, mine, theirs),
        ({ queue, mine, theirs }) =>
          `${lineText(queue)}, and the slot of ${names(mine.commands)} went to ${batchText(theirs)}.`,
      ),
    },
    {
      name: "keeps the order of the queue when two slots are lost",
      points: 1,
      hint: 3,
      why: "You learn of the lost slots one after the other. The commands of the second slot are younger, and must not come first.",
      run: onLosses(
        (module, { queue, mine, later, theirs }) =>
          module.afterDecision(module.afterDecision(queue, mine, theirs), later, { desk: 1, commands: [] }),
        ({ queue, mine, later }) =>
          `${lineText(queue)}. First the slot of ${names(mine.commands)} was lost, then that of ${names(later.commands)}.`,
      ),
    },
    {
      name: "no command is lost, doubled or out of order when a desk is cut off for a while",
      points: 2,
      isRun: true,
      why: "In the end each command is in the log once, and after the earlier commands of its client. All the other rules are there for this.",
      run: (module, random) => {
        const batching: Batching = {
          nextBatch: ({ queue, underWay, now, size, delay, window }) =>
            among(queue, "nextBatch", module.nextBatch({ queue, underWay, now, size, delay, window })),
          afterDecision: (queue, mine, chosen) =>
            among([...queue, ...mine.commands], "afterDecision", module.afterDecision(queue, mine, chosen)),
        };
        return inScenario("On an evening with two desks, one of them cut off for 50 ms", () => {
          const { summary } = rivalDesks.run({
            seed: random.integer(1, 1_000_000),
            batching,
            load: { kind: "bursts", until: milliseconds(150) },
            cutOff: { from: milliseconds(50), to: milliseconds(100) },
            until: milliseconds(2_000),
            trace: "off",
          });
          return problemOf(summary);
        });
      },
    },
  ],
  mutants,
});

/** A batch as it comes through the network: the same content in another object, with the keys in another order. */
const sentBack = ({ desk, commands }: Batch): Batch => ({
  commands: commands.map(({ client, number, askedAt }) => ({ askedAt, number, client })),
  desk,
});

function onDesks(...scenes: readonly Scene[]): Run<BatcherModule> {
  return withRandomInputs(drawDesks(...scenes), 24, closesWhatItShould);
}

function drawDesks(...scenes: readonly Scene[]): (random: Random, nth: number) => BatchingInput {
  return (random, nth) =>
    drawDesk(random, scenes[nth % scenes.length]!, Math.floor(nth / scenes.length) % 2 === 1);
}

const heldIn = (batch: readonly Command[], { underWay }: BatchingInput): Command | undefined =>
  batch.find(({ client }) => underWay.some(({ commands }) => commands.some((one) => one.client === client)));

function closesWhatItShould(module: BatcherModule, desk: BatchingInput): Problem {
  const [got, wanted] = [module.nextBatch(desk), soundBatching.nextBatch(desk)];
  if (sameData(got, wanted)) return null;
  const sentence = `${deskText(desk)} The next slot should get ${names(wanted)}; it gets ${names(got)}.`;
  const held = heldIn(got, desk);
  if (held !== undefined)
    return {
      sentence: `${sentence} ${name(held)} cannot go: its client has a command under way.`,
      why: whyHeld,
    };
  const hasWaited = ({ askedAt }: Command): boolean => desk.now - askedAt >= desk.delay;
  const isEarly = wanted.length === 0 && got.length < desk.size && !got.some(hasWaited);
  const other = isEarly ? desk.queue.find(hasWaited) : undefined;
  if (other === undefined) return sentence;
  return {
    sentence: `${sentence} Only ${name(other)} has waited so long, and it cannot go: its client has a command under way.`,
    why: "What counts is how long the commands of this batch have waited. One that must stay behind is no reason to send the others early.",
  };
}

/** Checks the queue after a decision. */
function onLosses(
  ask: (module: BatcherModule, loss: Loss) => readonly Command[],
  situation: (loss: Loss) => string,
): Run<BatcherModule> {
  return likeReference(soundBatching, {
    inputs: drawLoss,
    ask,
    says: (loss, got, wanted) => `${situation(loss)} Then ${names(wanted)} should wait; ${names(got)} do.`,
  });
}

function deskText({ queue, underWay, now, size, delay, window }: BatchingInput): string {
  const waiting = shortened(
    queue.map((command) => `${name(command)} for ${formatDuration(now - command.askedAt)}`),
    ", ",
  );
  const sent = underWay.map(({ commands }) => names(commands)).join("; ");
  return (
    `A slot takes ${size}, a batch may be kept open for ${formatDuration(delay)}, and ${window} may be under way. ` +
    `Waiting: ${waiting || "nobody"}. Under way: ${sent || "nothing"}.`
  );
}

const batchText = ({ desk, commands }: Batch): string => `desk ${desk}, with ${names(commands)}`;

const lineText = (queue: readonly Command[]): string => `Waiting: ${names(queue)}`;

const names = (commands: readonly Command[]): string => shortened(commands.map(name), " ") || "nothing";

/** Of a long list the beginning, the end, and how long it is. */
const shortened = (items: readonly string[], between: string): string =>
  items.length <= 12
    ? items.join(between)
    : `${items.slice(0, 3).join(between)} … ${items.slice(-2).join(between)} (${items.length} in all)`;

const name = ({ client, number }: Command): string => `${client}.${number}`;

function problemOf({ asked, lost, doubled, overtaken }: DeskSummary): Problem {
  const problems = [
    { what: "are missing from the log at the end", which: lost },
    { what: "are in it twice", which: doubled },
    { what: "come after a later one of the same client", which: overtaken },
  ];
  const problem = problems.find(({ which }) => which.length > 0);
  if (problem === undefined) return null;
  const [{ client, number }] = problem.which as readonly [DeskSummary["lost"][number]];
  const sentence = `${problem.which.length} of ${asked} commands ${problem.what}: command ${number} of client ${client} is one of them.`;
  return doubled.length > 0 ? unsafe(sentence) : sentence;
}

/** @throws RangeError for a command that no client has sent: the scenario cannot continue with it. */
function among(
  known: readonly Command[],
  call: keyof BatcherModule,
  answer: readonly Command[],
): readonly Command[] {
  const unknown = answer.find((command) => !known.some((one) => sameData(one, command)));
  if (unknown === undefined) return answer;
  throw new RangeError(
    `${call} answers a command ${show(unknown)}, which it was not given as this desk's own.`,
  );
}
