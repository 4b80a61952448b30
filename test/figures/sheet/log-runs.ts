import { MultiPaxos } from "../../../src/course/listings/log-program.ts";
import { command, LogRehearsal, timeout } from "../../../src/course/listings/log-runs.ts";
import { wardLogPicture } from "../../../src/course/scenarios/multi-paxos/ledger-phrases.ts";
import {
  clientRequest,
  pay,
  wardPaxos,
  type WardLog,
  type WardRules,
} from "../../../src/course/scenarios/multi-paxos/ward-log.ts";
import { committee } from "../../../src/course/scenarios/wards.ts";
import { at, play, randomFaults, simulate, type Run, type Trace } from "../../../src/engine/sim/index.ts";
import { readLog, type Sheet } from "../../../src/figures/sheet/index.ts";
import { logLensFor } from "../../../src/figures/sheet/log-lens.ts";
import {
  createRandom,
  majority,
  milliseconds,
  nodes,
  protocolOf,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
} from "../../../src/protocols/core/index.ts";
import { brokenRulesIn } from "./runs.ts";

export const [bandra, kurla, andheri, dadar, colaba] = [0, 1, 2, 3, 4];

/** Five nodes, between which a message stays in flight until a test delivers it. */
export class Committee extends LogRehearsal {
  readonly #Class: typeof MultiPaxos;

  constructor(Class = MultiPaxos) {
    super(Class, 5);
    this.#Class = Class;
  }

  /** Delivers all messages of some kinds between one node and the others that are given. */
  pass(node: NodeId, others: readonly NodeId[], ...kinds: readonly string[]): void {
    this.deliver(
      ({ from, to, message }) =>
        kinds.includes(message.kind) &&
        ((from === node && others.includes(to)) || (to === node && others.includes(from))),
    );
  }

  /** These acceptors vote for a new command, and the leader hears of it. Its heartbeats stay in flight. */
  propose(leader: NodeId, value: string, acceptors: readonly NodeId[]): void {
    this.request(leader, command(value));
    this.deliver(
      ({ to, message }) =>
        message["value"] === value && (message.kind === "accepted" || acceptors.includes(to)),
    );
  }

  get trace(): Trace {
    const protocol = protocolOf(this.#Class, 5) as unknown as Protocol<ProtocolTypes>;
    // Without the twins, which would reject some bugs for depending on the order of a map.
    const step: typeof protocol.step = (state, input, { self, now, choose }) =>
      protocol.step(state, input, { self, now, choose });
    return play({ protocol: { ...protocol, step }, nodes: committee, script: this.script }).trace;
  }
}

/**
 * Leaders come and go, and each exchange reaches a random part of the committee, often long after it began. Every third run
 * continues `overtaken`, which chance alone hardly ever reaches.
 */
export function randomClassRun(seed: number, Class = MultiPaxos): Committee {
  const random = createRandom(seed, "log sheet");
  const isContinued = seed % 3 === 0;
  const run = isContinued ? overtaken(Class) : new Committee(Class);
  const some = (): NodeId[] => random.shuffle(nodes(5)).slice(0, random.pick([1, 2, 3, 3, 3, 3]));
  const leaders: NodeId[] = isContinued ? [bandra, dadar] : [];
  const campaign = (acceptors: readonly NodeId[], ...kinds: readonly string[]): void => {
    leaders.push(random.pick(nodes(5)));
    for (const _ of nodes(random.integer(1, 2))) run.request(leaders.at(-1)!, timeout);
    run.pass(leaders.at(-1)!, acceptors, "prepare", ...kinds);
  };
  if (!isContinued) campaign(nodes(5), "promise");
  for (let step = 0, steps = random.integer(10, 30); step < steps; step++) {
    const leader = random.pick(leaders.slice(-2));
    const move = random.integer(isContinued && step < 4 ? 9 : 0, 11);
    if (move <= 1) campaign(some(), ...(random.chance(0.7) ? ["promise"] : []));
    else if (move <= 5) run.propose(leader, `pay ${step}`, some());
    else if (move === 6) run.pass(leader, some(), "prepare", "promise");
    else if (move <= 8) run.pass(leader, some(), "accept", "accepted");
    else run.pass(leader, some(), "heartbeat", "fetch", "entries", "accepted");
  }
  // A wrong choice shows as a disagreement only once the nodes have applied it.
  if (random.chance(0.5)) {
    campaign(nodes(5), "promise");
    run.deliver(() => true);
  }
  return run;
}

/** The library's protocol, with loss, duplicates, crashes and partitions, cut off at a random moment. */
export function randomLibraryRun(seed: number, rules: WardRules = {}): Run<WardLog> {
  const random = createRandom(seed, "log sheet");
  const until = milliseconds(random.integer(1200, 2500));
  const protocol = wardPaxos(nodes(5), { rules });
  return simulate<WardLog>({
    protocol: { ...protocol, phrases: { ...protocol.phrases, picture: wardLogPicture(majority(nodes(5))) } },
    nodes: committee,
    seed,
    untilTime: until,
    network: {
      latency: { kind: "uniform", min: milliseconds(1), max: milliseconds(40) },
      loss: 0.2,
      duplication: 0.05,
      ordering: "any",
    },
    schedule: [
      ...nodes(20).map((client) =>
        at<WardLog>(random.integer(milliseconds(300), until), {
          kind: "request",
          node: random.pick(nodes(5)),
          request: clientRequest(client, pay(client + 1)),
        }),
      ),
      ...randomFaults<WardLog>(nodes(5), { until, crashes: 3, pauses: 2, partitions: 3, cuts: 3 }, random),
    ],
  });
}

/** Bandra's pay 60 is stranded in slot 0 and its pay 150 in slot 1, and Dadar takes over with Kurla and Colaba. */
export function takeover(Class = MultiPaxos): Committee {
  const run = new Committee(Class);
  run.elect(bandra, nodes(5));
  run.propose(bandra, "pay 60", [bandra, andheri]);
  run.lose();
  run.propose(bandra, "pay 150", [bandra, kurla, andheri]);
  run.elect(dadar, [kurla, dadar, colaba]);
  return run;
}

/** Andheri hears that slot 0 is chosen, when its own vote there is for the loser. Line E protects it. */
export function staleVote(Class = MultiPaxos): Committee {
  const run = takeover(Class);
  run.pass(dadar, [kurla, dadar, colaba], "accept", "accepted");
  run.pass(dadar, [kurla, andheri], "heartbeat");
  return run;
}

/** Dadar has had a no-op chosen in slot 0. Bandra does not know, and the last vote that it needs for slot 1 is in flight. */
function overtaken(Class: typeof MultiPaxos): Committee {
  const run = new Committee(Class);
  run.elect(bandra, nodes(5));
  run.propose(bandra, "pay 60", [andheri]);
  run.lose();
  run.propose(bandra, "pay 150", [bandra, andheri]);
  run.pass(bandra, [kurla], "accept");
  run.request(dadar, timeout);
  run.pass(dadar, [kurla, dadar, colaba], "prepare", "promise");
  run.deliver(({ to, message }) => message["slot"] === 0 && [kurla, dadar, colaba].includes(to));
  return run;
}

/** Bandra fetches slot 0 from its successor, and then counts the last vote for slot 1. Lines D and F make it step down first. */
export function deposedLeader(Class = MultiPaxos): Committee {
  const run = overtaken(Class);
  run.pass(dadar, [bandra], "heartbeat", "fetch", "entries");
  run.pass(bandra, [kurla], "accepted");
  run.pass(bandra, [andheri], "heartbeat");
  return run;
}

/** The observer's sheet, or that of the leader of a ballot. */
export const logSheetOf = (trace: Trace, seenBy?: string): Sheet =>
  readLog(trace, logLensFor(trace, undefined)!, { seenBy }).sheet;

export const redMarksIn = (sheet: Sheet): readonly string[] => [
  ...sheet.columns.flatMap(({ falseAnnouncement }) => falseAnnouncement?.kind ?? []),
  ...brokenRulesIn(sheet),
  ...sheet.slots!.flatMap(({ applied }) => applied.flatMap((one) => (one?.isUnchosen ? "unchosen" : []))),
];
