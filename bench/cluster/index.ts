import { startEtcd } from "../../src/cluster/etcd/cluster.ts";
import { startProtocolCluster } from "../../src/cluster/protocol-cluster.ts";
import { median } from "../measure.ts";
import { allOrFirst, sized } from "../size.ts";
import { EtcdClient } from "./etcd-client.ts";
import { children, processorTime } from "./processor-time.ts";

/** A cluster of three nodes that runs, and how a client puts a text into it. */
interface Candidate {
  readonly put: (client: number, value: string) => Promise<boolean>;
  readonly processes: readonly string[];
  readonly end: () => Promise<void>;
}

const rounds = sized(5, 1);
/** In milliseconds: how long one of them works, before it is the other one's turn. */
const span = 1_000;

/** Commands a second of three nodes that sync their disks: ours, and etcd in turn with it. */
export async function cluster(): Promise<void> {
  const ours = await startOurs();
  const etcd = await startTheirs();
  try {
    for (const candidate of [ours, etcd]) await work(candidate, 16);
    // One table each, so that an impatient reader sees the first.
    for (const clients of allOrFirst([1, 16, 64, 256])) console.table([await compare(ours, etcd, clients)]);
  } finally {
    await Promise.all([ours.end(), etcd.end()]);
  }
}

async function compare(ours: Candidate, etcd: Candidate, clients: number): Promise<object> {
  const pairs: (readonly [Work, Work])[] = [];
  for (let round = 0; round < rounds; round++) {
    pairs.push([await work(ours, clients), await work(etcd, clients)] as const);
  }
  const middle = (of: (pair: readonly [Work, Work]) => number): number => median(pairs.map(of));
  return {
    clients,
    "ours, commands a second": Math.round(middle(([one]) => one.rate)),
    "etcd, commands a second": Math.round(middle(([, other]) => other.rate)),
    ratio: middle(([one, other]) => one.rate / other.rate).toFixed(2),
    "ours, µs of processor time a command": Math.round(middle(([one]) => one.cost)),
    "etcd, µs of processor time a command": Math.round(middle(([, other]) => other.cost)),
  };
}

interface Work {
  /** In commands a second. */
  readonly rate: number;
  /** Of the three nodes, in microseconds of processor time a command. */
  readonly cost: number;
}

/** Lets clients put texts, each one after the other. */
async function work({ put, processes }: Candidate, clients: number): Promise<Work> {
  const [start, before] = [performance.now(), processorTime(processes)];
  let done = 0;
  const client = async (number: number): Promise<void> => {
    for (let nth = 0; performance.now() < start + span; nth++) if (await put(number, String(nth))) done++;
  };
  await Promise.all(Array.from({ length: clients }, (_, number) => client(number)));
  const seconds = (performance.now() - start) / 1_000;
  return { rate: done / seconds, cost: (1e6 * (processorTime(processes) - before)) / done };
}

async function startOurs(): Promise<Candidate> {
  const others = children();
  const target = await startProtocolCluster({
    nodes: 3,
    seed: 1,
    source: { kind: "course" },
    service: "key-value",
  });
  let sequence = 0;
  return {
    async put(client, value) {
      const command = { kind: "put", key: `ward ${client}`, value };
      const reply = await target.ask(
        target.presumedLeader(),
        { client, sequence: sequence++, command },
        10_000,
      );
      return typeof reply === "object";
    },
    processes: children().filter((id) => !others.includes(id)),
    end: () => target.end(),
  };
}

async function startTheirs(): Promise<Candidate> {
  const others = children();
  const signal = new AbortController().signal;
  const target = await startEtcd({ nodes: 3, reads: "linearizable", nemesis: [], signal });
  const members = target.clientPorts.map((port) => new EtcdClient(port));
  return {
    put: (client, value) => members[target.presumedLeader()]!.put(`ward ${client}`, value),
    processes: children().filter((id) => !others.includes(id)),
    async end() {
      for (const member of members) member.close();
      await target.end();
    },
  };
}
