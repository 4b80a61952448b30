import { describe, expect, it } from "vitest";
import { anyPort, inProcess, judge, verdictText } from "../../../src/judge/core/index.ts";
import { projects as contracts, replay, type ServerFactory } from "../../../src/tools/projects/index.ts";
import type { Effect, ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { projects } from "./all-exercises.ts";

type AnyEffect = Effect<ProtocolTypes>;
type Send = { readonly kind: "send"; readonly to: number; readonly message: object };
type Change = (effect: AnyEffect) => readonly unknown[];

const nameOf = (effect: AnyEffect): string =>
  effect.kind === "send" ? (effect.message as { kind: string }).kind : effect.kind;

const withChangedEffects =
  (server: ServerFactory, change: Change): ServerFactory =>
  (options) => {
    const protocol = server(options);
    return {
      ...protocol,
      step(state, input, context) {
        const next = protocol.step(state, input, context);
        return { state: next.state, effects: next.effects.flatMap(change) as AnyEffect[] };
      },
    };
  };

/** Ways to get each kind of message or effect wrong that the scenarios of a project bring about. */
function mutationsOf(slug: string, server: ServerFactory): readonly (readonly [string, Change])[] {
  const contract = contracts.find((project) => project.slug === slug)!;
  const seen = new Map<string, AnyEffect>();
  const watched = withChangedEffects(server, (effect) => (seen.set(nameOf(effect), effect), [effect]));
  for (const scenario of contract.stages.flatMap(({ scenarios }) => scenarios))
    replay(contract, watched, scenario);
  const sent = [...seen].flatMap(([name, { kind }]) => (kind === "send" ? [name] : []));
  return [...seen.keys()].flatMap((name) => {
    const of = (title: string, change: (effect: Send) => readonly unknown[]) =>
      [title, (effect: AnyEffect) => (nameOf(effect) === name ? change(effect as Send) : [effect])] as const;
    const omission = of(`omits ${name}`, () => []);
    if (!sent.includes(name)) return [omission];
    const other = sent[sent.indexOf(name) + 1] ?? "call";
    return [
      omission,
      of(`sends ${name} to the next node`, (effect) => [{ ...effect, to: effect.to + 1 }]),
      of(`calls ${name} ${other}`, (effect) => [{ ...effect, message: { ...effect.message, kind: other } }]),
      of(`sends ${name} without its fields`, (effect) => [{ ...effect, message: { kind: name } }]),
    ];
  });
}

const references = await Promise.all(
  projects.map(async (exercise) => {
    const { slug } = exercise;
    const { server } = await import(`../../../solutions/${slug}/${slug}.ts`);
    return { slug, exercise, server, mutations: mutationsOf(slug, server) };
  }),
);

describe.each(references)("$slug", ({ exercise, server, mutations }) => {
  it.each(mutations)(
    "a solution that %s is neither disqualified nor reported as misbehaving",
    { timeout: 120_000 },
    (_, change) => {
      const subject = inProcess(anyPort(exercise.port), { server: withChangedEffects(server, change) });

      const verdict = judge(exercise, subject, { seed: 1 });

      const faults = verdict.cases.filter(({ outcome }) => outcome.kind === "misbehaved");
      expect([verdict.disqualified, faults], verdictText(verdict)).toEqual([null, []]);
    },
  );
});
