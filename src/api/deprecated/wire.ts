import type { ProtocolTypes } from "../../protocols/core/index.ts";
import type { TraceEvent } from "../../engine/sim/index.ts";
import { type WireOptions, type WireReading, WireMeter } from "../../engine/wire/index.ts";

/** The traffic of a whole trace. */
export function wireReading<V extends ProtocolTypes>(
  events: Iterable<TraceEvent<V>>,
  options?: WireOptions,
): WireReading {
  const meter = new WireMeter<V>(options);
  for (const event of events) meter.see(event);
  return meter.reading;
}
