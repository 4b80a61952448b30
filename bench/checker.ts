import { explorer, type Explorer, type Model } from "../src/engine/check/index.ts";
import { exploreMessageSet } from "../test/support/fixtures/check.ts";
import { naiveExplorer } from "../test/engine/check/naive.ts";
import type { ProtocolTypes } from "../src/protocols/core/index.ts";
import {
  type AnyModel,
  messageSetPaxos,
  modelNamed,
  registerPaxos,
  separateRoles,
} from "../src/tools/verify/index.ts";
import { formatCount, formatSeconds, median, once } from "./measure.ts";
import { collectGarbage } from "./memory.ts";
import { allOrFirst, sized } from "./size.ts";
import { searchWith } from "./threads.ts";

/** The limit on the baseline's search of the large model; all states would take minutes. */
const baselineStates = sized(20_000, 1_000);
const limits = sized({}, { states: 50_000 });

interface Measured {
  readonly model: string;
  readonly states: number;
  readonly seconds: number;
  readonly bytes: number;
  readonly calls: number | null;
  readonly ended: string;
}

/** The model checker on published models and on this project's own, compared with the textbook search. */
export async function checker(): Promise<void> {
  const clients = "register on Paxos, 3 clients";
  const baseline = measure(`${clients}: copies and text`, () =>
    naiveExplorer(registerPaxos(3), { states: baselineStates }),
  );
  const engine = middleOf(sized(5, 1), () => measure(clients, () => explorer(registerPaxos(3))));
  const bounds = { acceptors: 3, proposers: 2, nacks: "unsaid" } as const;
  const rows = [
    baseline,
    engine,
    messageSets(),
    ours("single-decree Paxos, 3 ballots, 1 crash", separateRoles({ ...bounds, ballots: 3, crashes: 1 })),
    ours("single-decree Paxos, 4 ballots", separateRoles({ ...bounds, ballots: 4 })),
    ours("the same, acceptors alike", separateRoles({ ...bounds, ballots: 4, acceptorsAre: "alike" })),
  ];
  console.table(rows.map(row));
  const times = engine.states / engine.seconds / (baseline.states / baseline.seconds);
  console.log(`The engine explores ${times.toFixed(0)} times as many states a second as the baseline.`);
  await cores();
  memory();
}

/** The bytes of a state in one long search: as the search counts them, and as the process has grown. */
function memory(): void {
  collectGarbage();
  const before = process.memoryUsage.rss();
  const search = explorer(modelNamed("register-paxos", { clients: 4, nodes: 4 }), { memory: 2 ** 32 });
  const rows = allOrFirst([1e6, 1e7, 5e7]).map((wanted) => {
    while (search.report().states < wanted && search.advance(wanted / 100));
    const { states, bytes, omissionProbability } = search.report();
    const resident = Math.round((process.memoryUsage.rss() - before) / states);
    return {
      states,
      counted: Math.round(bytes / states),
      resident,
      whole: omissionProbability === undefined,
    };
  });
  console.table(rows);
}

/** The searches take turns, so that all meet the same load of the machine. */
const rounds = sized(3, 1);

/** What a second core brings: the shortest of a few searches with one thread, and with two. */
async function cores(): Promise<void> {
  const small: readonly { readonly name: string; readonly model: AnyModel }[] = [
    "register-paxos",
    "pbft",
    "viewstamped-replication",
    "hotstuff",
  ].map((name) => ({
    name,
    model: modelNamed(name, name === "register-paxos" ? { clients: 3 } : {}),
  }));
  const bounds = { acceptors: 3, proposers: 2, ballots: 4, crashes: 1, nacks: "unsaid" } as const;
  const large = { name: "single-decree Paxos, 4 ballots, 1 crash", model: separateRoles(bounds) as AnyModel };
  const models = [...small, large].map((entry) => ({
    ...entry,
    shortest: [Infinity, Infinity],
    states: 0,
  }));
  for (let round = 0; round < rounds; round++) {
    for (const entry of models) {
      for (const threads of [1, 2]) {
        const { report, seconds } = await searchWith(entry.model, threads, limits);
        entry.shortest[threads - 1] = Math.min(seconds, entry.shortest[threads - 1]!);
        entry.states = report.states;
      }
    }
  }
  console.table(
    models.map(({ name, states, shortest: [one, two] }) => ({
      model: name,
      states,
      "states/s, one core": formatCount(states / one!),
      "two cores": formatCount(states / two!),
      "times as fast": (one! / two!).toFixed(2),
    })),
  );
}

const ours = <V extends ProtocolTypes>(name: string, model: Model<V>): Measured =>
  measure(name, () => explorer(model, limits));

function measure<V extends ProtocolTypes>(model: string, begin: () => Explorer<V>): Measured {
  let search: Explorer<V> | null = null;
  const seconds = once(() => {
    search = begin();
    while (search.advance(100_000));
  });
  const { states, bytes, handlerCalls, ended } = search!.report();
  return { model, states, seconds, bytes, calls: handlerCalls, ended };
}

function messageSets(): Measured {
  const spec = messageSetPaxos({ acceptors: 3, values: ["a", "b"], highestBallot: 2 });
  let report: ReturnType<typeof exploreMessageSet> | null = null;
  const seconds = once(() => {
    report = exploreMessageSet(spec);
  });
  const { states, bytes, ended } = report!;
  return { model: "message sets, ballots 0 to 2", states, seconds, bytes, calls: null, ended };
}

function middleOf(rounds: number, work: () => Measured): Measured {
  const results = Array.from({ length: rounds }, work);
  const seconds = median(results.map((result) => result.seconds));
  return { ...results[0]!, seconds };
}

function row({ model, states, seconds, bytes, calls, ended }: Measured): object {
  return {
    model,
    states,
    time: formatSeconds(seconds),
    "states/s": formatCount(states / seconds),
    "bytes/state": Math.round(bytes / states),
    "handler calls": calls ?? "",
    ended,
  };
}
