import { microseconds, milliseconds } from "../../protocols/core/index.ts";
import { saturate } from "../../course/scenarios/index.ts";
import { json, messagePack } from "../../engine/wire/index.ts";
import { experiment } from "../sweeps/experiment.ts";

const encodings = { JSON: json, MessagePack: messagePack } as const;

const packings = { "a packet each": null, "shared packets": microseconds(200) } as const;

/**
 * Measures the bytes on the wire per command, including TCP and IP headers. Short messages consist mostly of headers.
 * If messages are held for 0.2 ms and coalesced into one packet, they share the headers and compress better.
 */
export default experiment({
  name: "wire-bytes",
  question: "How many bytes go over the wire for a command, by encoding, packets and compression?",
  parameters: {
    /** Whether to compress nothing, each packet separately, or each connection as one stream. */
    compression: ["none", "packet", "stream"],
    encoding: Object.keys(encodings) as (keyof typeof encodings)[],
    packets: Object.keys(packings) as (keyof typeof packings)[],
  },
  measures: {
    bytes: { title: "on the wire, with headers", unit: "bytes for a command" },
    packetCount: { title: "packets", unit: "for a command" },
  },
  seeds: 20,
  plot: {
    kind: "bars",
    title: "The bytes of a command on the wire",
    x: "compression",
    y: ["bytes"],
  },
  run({ compression, encoding, packets }, seed) {
    const { bytesPerCommand, packetsPerCommand } = saturate({
      seed,
      clients: 50,
      batch: 1,
      packing: packings[packets],
      warmUp: milliseconds(30),
      length: milliseconds(30),
      wire: { encoding: encodings[encoding], compression },
    });
    return { bytes: bytesPerCommand, packetCount: packetsPerCommand };
  },
});
