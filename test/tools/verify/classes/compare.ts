/** Draws a model for a generated class, and judges the product's answers by the reference. */
import { choose, Process, protocolOf } from "../../../../src/api/core.ts";
import { play } from "../../../../src/api/sim.ts";
import { verify } from "../../../../src/api/verify.ts";
import {
  createRandom,
  type Model,
  type ProtocolTypes,
  type Random,
} from "../../../../src/protocols/core/index.ts";
import { generate, type Program } from "./generate.ts";
import { compile, explore, type Action, type Setup, type Visit, type World } from "./reference.ts";
import { ordinary } from "./shapes.ts";

/** The code under test. */
export const product = { Process, protocolOf, choose, verify, play };
type Product = typeof product;

const rightOutcomes = [
  "right Held",
  "right Held with assumptions",
  "right Violated",
  "refused",
  "right play",
  "play refused",
] as const;

export type Outcome =
  | (typeof rightOutcomes)[number]
  | "wrong Held"
  | "wrong Held with assumptions"
  | "wrong Violated"
  | "no verdict"
  | "plain class refused"
  | "wrong play"
  | "play of a plain class refused";

interface Finding {
  readonly outcome: Outcome;
  readonly detail: string;
}

/** A class and a model, with all the runs that the reference finds. */
interface Case extends Program {
  readonly setup: Setup;
  readonly visits: readonly Visit[];
}

const isPlain = ({ features }: Program) => features.every((feature) => ordinary.includes(feature));

const maxVisits = 800;

/** Equal for equal data, whatever the order of its keys. As in the checker, an undefined field is missing, and -0 is 0. */
function textOf(data: unknown): string {
  return JSON.stringify(data, (_, value: unknown) => {
    if (value instanceof Set || value instanceof Map) return { [value.constructor.name]: [...value] };
    if (typeof value === "number" && !Number.isFinite(value)) return String(value);
    if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}

/** Draws a model, and makes it smaller until the reference can explore it. */
function drawCase(program: Program, random: Random): Case {
  const nodes = random.pick([1, 1, 2, 2, 3]);
  const requests = random.shuffle([0, 1, 2, 3]).map((v) => ({
    node: random.chance(0.6) ? 0 : random.integer(0, nodes - 1),
    request: { kind: random.pick(["go", "poke"]), v },
  }));
  const module = compile(program.source);
  const isolated = !program.features.some((feature) => feature === "static" || feature === "constant");
  let setup: Setup = {
    nodes,
    requests: requests.slice(random.integer(0, 2)),
    isFifo: random.chance(0.3),
    crashes: random.chance(0.35) ? 1 : 0,
  };
  for (;;) {
    const visits: Visit[] = [];
    for (const visit of explore(module, setup, isolated)) if (visits.push(visit) > maxVisits) break;
    if (visits.length <= maxVisits) return { ...program, setup, visits };
    setup =
      setup.requests.length > 1
        ? { ...setup, requests: setup.requests.slice(1) }
        : {
            ...setup,
            nodes: Math.max(1, setup.nodes - 1),
            crashes: setup.nodes === 1 ? 0 : setup.crashes,
            requests: setup.nodes === 1 && setup.crashes === 0 ? [] : [{ ...requests[0]!, node: 0 }],
          };
  }
}

/**
 * Draws a property on the decisions or on the nodes' marks. It forbids either one value that the reference reaches, most often
 * the rarest, or all the values that the reference cannot reach.
 */
function drawProperty({ visits }: Case, random: Random) {
  const onMarks = random.chance(0.3);
  const valuesIn = (world: World) => (onMarks ? [world.marks] : world.decisions).map(textOf);
  const reached = Map.groupBy(
    visits.flatMap(({ world }) => (world ? valuesIn(world) : [])),
    (text) => text,
  );
  const byRarity = random.shuffle([...reached.values()]).sort((a, b) => a.length - b.length);
  const isViolated = reached.size > 0 && random.chance(0.6);
  const target = isViolated && (random.chance(0.7) ? byRarity[0]! : random.pick(byRarity))[0]!;
  const isForbidden = (value: unknown) =>
    isViolated ? textOf(value) === target : !reached.has(textOf(value));
  const name = `${onMarks ? "the marks are" : "a decision is"} ${
    isViolated ? `never ${target}` : `always one of ${[...reached.keys()].join(" ")}`
  }`;
  const keys: Partial<Model<ProtocolTypes & { state: { mark: number } }>> = onMarks
    ? {
        invariants: [
          { name, holds: ({ nodes }) => !isForbidden(nodes.map(({ state }) => state && state.mark)) },
        ],
      }
    : {
        properties: [
          {
            name,
            initial: false,
            observe: (seen, _, event) => seen || (event.kind === "decide" && isForbidden(event.decision)),
            violation: (seen) => (seen ? "A node made a forbidden decision." : null),
          },
        ],
      };
  return { name, isViolated, keys };
}

function protocolFor({ source, setup }: Case, { Process, protocolOf, choose }: Product) {
  return protocolOf(compile(source)(Process, choose) as never, setup.nodes);
}

/** The reference may throw too. */
const throws = ({ visits }: Case) => visits.some(({ world }) => world === null);

async function judgeVerify(subject: Case, random: Random, tested: Product): Promise<Finding> {
  const { nodes, requests, isFifo, crashes } = subject.setup;
  const { name, isViolated, keys } = drawProperty(subject, random);
  const found = (outcome: Outcome, detail: unknown = "") => ({
    outcome,
    detail: `${name}\n${String(detail)}`,
  });
  try {
    const { outcome, report, counterexample } = await tested.verify({
      protocol: protocolFor(subject, tested),
      nodes,
      requests,
      network: { kind: isFifo ? "fifo" : "unordered" },
      ...(crashes > 0 && { crashes: { most: crashes, strikes: "between steps" } }),
      ...keys,
    } as Model<ProtocolTypes>);
    if (outcome.kind === "violated") {
      return found(isViolated ? "right Violated" : "wrong Violated", JSON.stringify(counterexample?.script));
    }
    if (outcome.kind !== "held") return found("no verdict", outcome.kind);
    const held = isViolated || throws(subject) ? "wrong Held" : "right Held";
    const note = throws(subject) ? "The reference throws in some run. " : "";
    return found(
      report.assumptions ? `${held} with assumptions` : held,
      note + (report.assumptions?.join("; ") ?? ""),
    );
  } catch (error) {
    return found(isPlain(subject) ? "plain class refused" : "refused", error);
  }
}

/** A generated handler makes at most one choice, which is therefore the number of its step's outcome. */
function scripted({ choices, ...action }: Action, index: number, run: readonly Action[]): unknown {
  const outcome = choices?.[0] ?? 0;
  if (action.kind === "restart") return { ...action, disk: "kept" };
  if (action.kind !== "deliver") return { ...action, outcome };
  const { from, to, kind, fields } = action.message;
  const fault = run.slice(0, index).findLast((one) => one.node === to && /crash|restart/.test(one.kind));
  return {
    kind: fault?.kind === "crash" ? "drop" : "deliver",
    outcome,
    from,
    to,
    message: { ...(fields as object), kind },
  };
}

/** Plays one of the longest runs, and compares the decisions and the final marks. */
function judgePlay(subject: Case, random: Random, tested: Product): Finding {
  const visits = subject.visits.filter(({ world }) => world !== null);
  if (visits.length === 0) return { outcome: "play refused", detail: "The reference cannot start." };
  const { run, world } = random.shuffle(visits).sort((a, b) => b.run.length - a.run.length)[0]!;
  const script = run.map(scripted);
  const expected = textOf([world!.decisions, world!.marks]);
  const found = (outcome: Outcome, actual: unknown) => ({
    outcome,
    detail: `${JSON.stringify(script)}\nexpected ${expected}\ngot ${String(actual)}`,
  });
  try {
    const protocol = protocolFor(subject, tested);
    const { decisions, states } = tested.play({
      protocol,
      nodes: subject.setup.nodes,
      script: script as never,
    });
    const marks = states.map((state) => state && (Reflect.get(state, "mark") as unknown));
    const actual = textOf([decisions.map(({ decision }) => decision), marks]);
    return found(actual === expected ? "right play" : "wrong play", actual);
  } catch (error) {
    return found(isPlain(subject) ? "play of a plain class refused" : "play refused", error);
  }
}

/** The findings on `verify` and on `play` for one seed. */
async function compare(seed: number, tested: Product) {
  const subject = drawCase(generate(seed), createRandom(seed, "model"));
  const findings = [
    await judgeVerify(subject, createRandom(seed, "property"), tested),
    // The simulator runs each handler twice, and so repeats a change to a variable outside the instance.
    ...(subject.features.includes("static")
      ? []
      : [judgePlay(subject, createRandom(seed, "script"), tested)]),
  ];
  return { subject, findings };
}

/** Counts the outcomes, and describes each failure with its class and the command that replays it. */
export async function tally(seeds: readonly number[], tested = product) {
  const counts: Partial<Record<Outcome, number>> = {};
  const failures: string[] = [];
  for (const seed of seeds) {
    const { subject, findings } = await compare(seed, tested);
    for (const { outcome, detail } of findings) {
      counts[outcome] = (counts[outcome] ?? 0) + 1;
      if ((rightOutcomes as readonly Outcome[]).includes(outcome)) continue;
      const replay = `Replay: node dev/launch.js test/tools/verify/classes/run.ts ${seed}`;
      failures.push(
        [`Seed ${seed}: ${outcome}`, detail, JSON.stringify(subject.setup), subject.source, replay].join(
          "\n",
        ),
      );
    }
  }
  return { counts, failures };
}
