import { describe, expect, it } from "vitest";
import { referenceOf, type AnyExercise } from "../../../src/judge/core/exercise.ts";
import { isPass, judge, loadExercise, type Json } from "../../../src/judge/core/index.ts";
import { inProcess, type Subject } from "../../../src/judge/core/subject.ts";
import { sampled } from "../../support/always.ts";

interface Effect {
  readonly kind: string;
  readonly to?: number;
  readonly message?: { readonly kind?: string };
}

type Change = (effects: readonly Effect[]) => readonly Effect[];

const nameOf = ({ kind, message }: Effect): string => (kind === "send" ? (message?.kind ?? kind) : kind);

/** The reference solution, with every list of effects in its answers changed. */
function withChangedEffects(exercise: AnyExercise, change: Change): Subject {
  const reference = inProcess(exercise.port, referenceOf(exercise)!);
  return {
    ask(question) {
      const answer = reference.ask(question);
      const { effects } = Object(answer) as { effects?: readonly Effect[] };
      return effects ? ({ ...(answer as object), effects: change(effects) } as unknown as Json) : answer;
    },
  };
}

/** Ways to get one kind of message or effect wrong, by name. */
function effectMutations(exercise: AnyExercise): ReadonlyMap<string, Change> {
  const seen = new Map<string, Effect>();
  const watch: Change = (effects) => (effects.forEach((one) => seen.set(nameOf(one), one)), effects);
  judge(exercise, withChangedEffects(exercise, watch), { seed: 1 });
  const sent = [...seen].flatMap(([name, { kind }]) => (kind === "send" ? [name] : []));
  const kinds = new Set([...sent, "prepare", "accept", "decided"]);
  const mutations = new Map<string, Change>();
  for (const name of seen.keys()) {
    const add = (title: string, replace: (effect: Effect) => Effect | readonly Effect[]): unknown =>
      mutations.set(title, (effects) =>
        effects.flatMap((one) => (nameOf(one) === name ? replace(one) : one)),
      );
    add(`omits ${name}`, () => []);
    add(`repeats ${name}`, (one) => [one, one]);
    if (!sent.includes(name)) continue;
    for (const to of [0, 1, 99]) add(`sends ${name} to node ${to}`, (one) => ({ ...one, to }));
    add(`sends ${name} to the next node`, (one) => ({ ...one, to: one.to! + 1 }));
    for (const kind of kinds)
      if (kind !== name)
        add(`calls ${name} ${kind}`, (one) => ({ ...one, message: { ...one.message, kind } }));
  }
  return mutations;
}

const exercises = await Promise.all(["acceptor", "proposer", "durable-acceptor"].map(loadExercise));
const mutants = exercises.map((exercise) => ({ exercise, mutations: effectMutations(exercise) }));

function verdictOf(slug: string, mutation: string) {
  const { exercise, mutations } = mutants.find(({ exercise }) => exercise.slug === slug)!;
  return judge(exercise, withChangedEffects(exercise, mutations.get(mutation)!), { seed: 1 });
}

describe.each(mutants)("$exercise.slug", ({ exercise: { slug }, mutations }) => {
  // A nack is optional, and the network may duplicate any message. Only one exercise counts writes.
  const isWasteful = (mutation: string): boolean =>
    slug === "durable-acceptor" && mutation === "repeats persist";
  const isHarmless = (mutation: string): boolean =>
    (mutation.startsWith("repeats") && !isWasteful(mutation)) || mutation === "omits nack";
  const rows = sampled([...mutations.keys()], (name) => /^omits|^repeats persist|node 99$/.test(name));

  it.each(rows)("a solution that %s is not disqualified, and passes only if that is harmless", (mutation) => {
    const verdict = verdictOf(slug, mutation);
    expect([isPass(verdict), verdict.disqualified]).toEqual([isHarmless(mutation), null]);
  });
});

const causesIn = (slug: string, mutation: string): readonly string[] =>
  verdictOf(slug, mutation)
    .cases.filter(({ outcome, followsFrom }) => outcome.kind !== "passed" && followsFrom === undefined)
    .map(({ name }) => name);

it.each(["omits accepted", "calls accepted accept", "sends accepted to the next node"])(
  "the judge blames only the check on notifying learners for an acceptor that %s",
  (mutation) => {
    expect(causesIn("acceptor", mutation)).toEqual([
      "accepts at the promised ballot, and tells every learner",
    ]);
    expect(causesIn("durable-acceptor", mutation)).not.toContain("writes nothing when it refuses");
  },
);

it("the judge fails an acceptor that notifies the learners only if it has made a promise", () => {
  const [acceptor] = exercises;
  const reference = inProcess(acceptor!.port, referenceOf(acceptor!)!);
  const secretive = withChangedEffects(acceptor!, (effects) =>
    effects.filter((one) => nameOf(one) !== "accepted"),
  );
  const hasPromised = ([state]: readonly Json[]): boolean =>
    (state as { promised: unknown }).promised !== null;
  const subject: Subject = {
    ask: (question) =>
      (question.call === "onAccept" && !hasPromised(question.args) ? secretive : reference).ask(question),
  };
  const failed = judge(acceptor!, subject, { seed: 1 }).cases.filter(
    ({ outcome }) => outcome.kind !== "passed",
  );
  expect(failed).toMatchObject([
    {
      name: "accepts at the promised ballot, and tells every learner",
      outcome: {
        finding: { sentence: expect.stringContaining("has accepted it without telling the learners") },
      },
    },
  ]);
});
