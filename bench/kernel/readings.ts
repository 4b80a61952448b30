import { KernelDiedError } from "../../src/kernel/client/index.ts";
import { median } from "../measure.ts";
import { sized } from "../size.ts";
import type { Measure, Reading } from "./measures.ts";
import type { Peer } from "./peers.ts";
import { openStation, run, within, type Station } from "./station.ts";

/** One measurement of one kernel. */
interface Note {
  readonly measured: string;
  readonly peer: Peer["name"];
  readonly reading: Reading;
}

export type Readings = readonly Note[];

/** The measurements of a kernel's start. */
export const starts = {
  ready: "start until ready",
  firstCell: "start until the first cell is done",
} as const;

/** Measures the kernels in turn, so that other load on the machine affects all alike. */
export class Rounds {
  readonly #readings: Note[] = [];

  get readings(): Readings {
    return this.#readings;
  }

  async measureStarts(peers: readonly Peer[], rounds: number): Promise<void> {
    for (let round = 0; round < rounds; round += 1) {
      for (const peer of peers) {
        const station = await openStation(peer);
        const { ms } = await run(station.kernel, "1 + 1");
        this.#note(starts.ready, peer, { ms: station.readyMs });
        this.#note(starts.firstCell, peer, { ms: station.readyMs + ms });
        await station.close();
      }
    }
  }

  /** The first rounds are a warm-up and do not count. */
  async measure({ name, rounds, once }: Measure, stations: readonly Station[]): Promise<void> {
    for (let round = 0; round < warmUps + sized(rounds, 1); round += 1) {
      for (const station of stations) {
        const reading = await patiently(station, async () => once(station, round));
        if (round >= warmUps) this.#note(name, station.peer, reading);
      }
    }
  }

  #note(measured: string, { name: peer }: Peer, reading: Reading): void {
    this.#readings.push({ measured, peer, reading });
  }
}

const warmUps = sized(2, 0);

/** The time limit for one measurement, in milliseconds. */
const patience = 20_000;

/** Restarts a kernel that ended or does not answer. */
async function patiently({ kernel }: Station, read: () => Promise<Reading>): Promise<Reading> {
  const reading = await within(patience, read()).catch((error: unknown) => {
    if (error instanceof KernelDiedError) return "died";
    throw error;
  });
  if (typeof reading === "object") return reading;
  await kernel.restart();
  return { cannot: reading === "died" ? "kernel dies" : "no answer" };
}

function readingsOf(readings: Readings, measured: string, peer: Peer["name"]): readonly Reading[] {
  return readings
    .filter((note) => note.measured === measured && note.peer === peer)
    .map(({ reading }) => reading);
}

/** The median; undefined if the kernel failed in any round. */
export function medianMs(readings: Readings, measured: string, peer: Peer["name"]): number | undefined {
  const all = readingsOf(readings, measured, peer);
  const times = all.flatMap((reading) => ("ms" in reading ? [reading.ms] : []));
  return times.length === all.length && times.length > 0 ? median(times) : undefined;
}

/** `1.3 ms`, with a remark if there is one, or the reason why there is no time. */
export function describe(readings: Readings, measured: string, peer: Peer["name"]): string {
  const ms = medianMs(readings, measured, peer);
  const all = readingsOf(readings, measured, peer);
  const problem = all.find((reading) => "cannot" in reading);
  if (problem || ms === undefined) return problem?.cannot ?? "not measured";
  const remark = all.flatMap((reading) => ("ms" in reading ? (reading.remark ?? []) : []))[0];
  return [`${ms.toFixed(ms < 10 ? 1 : 0)} ms`, ...(remark === undefined ? [] : [`(${remark})`])].join(" ");
}
