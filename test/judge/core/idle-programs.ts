/** Programs that do nothing: an exercise's stub, in which each function that is to be written returns a constant or an argument. */
import { readFileSync } from "node:fs";
import { programOf } from "../../../src/kernel/language/index.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";

const numeric = /^(?:number|Slot|Time|Duration)\b/;
const first = "arguments[0]";

/** The results that take no thought, by the type that a function returns. */
const constants: readonly (readonly [RegExp, ...string[]])[] = [
  [/^boolean$/, "true", "false"],
  [numeric, "0", "1", "2"],
  [/\| null$/, "null"],
  [/\[\]$|^NodeSet/, "[]"],
  [/^string$/, '""'],
  [/Transition</, `{ state: ${first}, effects: [] }`],
  [/^Step</, `{ state: ${first}, answers: [] }`],
  [/^Execution</, `{ replica: ${first}, executed: [] }`],
  [/^Ballot$/, "{ round: 1, node: 0 }", `{ round: 1, node: ${first} }`],
  [
    /^TimerSpan$/,
    "{ min: 0, max: 0 }",
    "{ min: 1000, max: 1000 }",
    `{ min: ${first}.roundTrip, max: ${first}.roundTrip }`,
  ],
  [/^Pick</, '{ kind: "free" }'],
  [/^Listed$/, "{ phase1: [], phase2: [] }"],
  [/^Configuration$/, `${first}[0]`],
  [
    /^Answer</,
    ...[true, false].map(
      (success) =>
        `{ success: ${success}, log: ${first}.log, commitIndex: ${first}.commitIndex, matchIndex: 0 }`,
    ),
  ],
  [/readonly token/, `{ lock: ${first}, token: null }`, `{ lock: ${first}, token: 1 }`],
  [/readonly isAccepted/, `{ page: ${first}, isAccepted: true }`, `{ page: ${first}, isAccepted: false }`],
  [/readonly vote/, `{ book: ${first}, vote: "yes" }`, `{ book: ${first}, vote: "no" }`],
  [/^Outcome/, '"commit"', '"abort"'],
  [/^AcceptorState</, "{ promised: null, accepted: null }"],
  [/^Recovered</, "{ promised: null, log: arguments[0].log, highest: null, replay: [] }"],
];

interface Gap {
  readonly start: number;
  readonly end: number;
  readonly bodies: readonly string[];
}

function gapsIn(stub: string): readonly Gap[] {
  const textOf = (node?: { start: number; end: number } | null) =>
    node ? stub.slice(node.start, node.end) : "";
  const typeOf = (node?: { start: number; end: number } | null) => textOf(node).replace(/^:\s*/, "");
  let previousEnd = 0;
  return programOf(stub)!.body.flatMap((statement) => {
    const isToDo = stub.slice(previousEnd, (previousEnd = statement.end)).includes("TODO");
    const node = "declaration" in statement ? statement.declaration : statement;
    if (node?.type !== "FunctionDeclaration" || !isToDo) return [];
    const type = typeOf(node.returnType);
    const echoes = node.params.flatMap((parameter, at) => {
      const given = typeOf("typeAnnotation" in parameter ? parameter.typeAnnotation : null);
      return given === type || (numeric.test(given) && numeric.test(type)) ? `arguments[${at}]` : [];
    });
    const results = [...constants.flatMap(([pattern, ...all]) => (pattern.test(type) ? all : [])), ...echoes];
    const bodies = [
      textOf(node.body),
      '{ throw new Error("not done"); }',
      ...results.map((result) => `{ return ${result}; }`),
    ];
    return { start: node.body!.start, end: node.body!.end, bodies };
  });
}

/** Each function gets each of its bodies at least once, and then some programs mix them at random. The stub comes first. */
export function idlePrograms(slug: string, mixes: number): readonly string[] {
  const stub = readFileSync(new URL(`../../../exercises/${slug}/${slug}.ts`, import.meta.url), "utf8");
  const [gaps, random] = [gapsIn(stub).toReversed(), createRandom(1, slug)];
  const filled = (bodyOf: (bodies: readonly string[]) => string) =>
    gaps.reduce(
      (text, { start, end, bodies }) => text.slice(0, start) + bodyOf(bodies) + text.slice(end),
      stub,
    );
  const count = Math.max(1, ...gaps.map(({ bodies }) => bodies.length));
  return [
    ...new Set([
      ...Array.from({ length: count }, (_, nth) => filled((bodies) => bodies[nth % bodies.length]!)),
      ...Array.from({ length: mixes }, () => filled((bodies) => random.pick(bodies))),
    ]),
  ];
}
