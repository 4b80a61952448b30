import { sized } from "../size.ts";
import { verdicts } from "./goals.ts";
import { measures } from "./measures.ts";
import { deno, ours, oursWithoutTypes, tslab } from "./peers.ts";
import { describe, medianMs, Rounds, starts, type Readings } from "./readings.ts";
import { openStation } from "./station.ts";

/**
 * Compares this project's kernel with others, all driven by the same client. Reports the median wall time of
 * interleaved rounds, so that other load on the machine affects all kernels alike.
 */
export async function kernel(): Promise<void> {
  const peers = [ours(), oursWithoutTypes(), await tslab(), deno()];
  const rounds = new Rounds();
  await rounds.measureStarts(peers, sized(7, 1));
  const stations = await Promise.all(peers.map(async (peer) => openStation(peer)));
  try {
    for (const measure of measures) await rounds.measure(measure, stations);
  } finally {
    await Promise.all(stations.map(async (station) => station.close()));
  }
  const { readings } = rounds;
  console.table(
    Object.fromEntries([
      ["version", Object.fromEntries(peers.map(({ name, version }) => [name, version]))],
      ...[...Object.values(starts), ...measures.map(({ name }) => name)].map((measured) => [
        measured,
        {
          ...Object.fromEntries(peers.map(({ name }) => [name, describe(readings, measured, name)])),
          "ours / Deno": ratio(readings, measured, "Deno"),
          "ours / tslab": ratio(readings, measured, "tslab"),
        },
      ]),
    ]),
  );
  for (const sentence of verdicts(readings)) console.log(sentence);
}

function ratio(readings: Readings, measured: string, than: "Deno" | "tslab"): string {
  const mine = medianMs(readings, measured, "ours");
  const theirs = medianMs(readings, measured, than);
  return mine === undefined || theirs === undefined ? "" : (mine / theirs).toFixed(2);
}
