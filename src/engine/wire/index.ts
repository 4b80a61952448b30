export { type Encoding, json, messagePack, framed, type Compression, compressor } from "./encoding.ts";
export {
  recordHeader,
  journalBytes,
  diskBytes,
  type DiskReading,
  DiskMeter,
  type Delta,
  deltaBetween,
  withDelta,
} from "./journal.ts";
export { type WireOptions, type WireReading, WireMeter } from "./meter.ts";
