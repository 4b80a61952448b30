export {
  type Encoding,
  json,
  messagePack,
  lengthPrefix,
  headers,
  segmentSize,
  framed,
  type Compression,
  type Compressor,
  compressor,
} from "./encoding.ts";
export {
  recordHeader,
  type JournalOptions,
  journalBytes,
  diskBytes,
  type DiskReading,
  DiskMeter,
  type Delta,
  deltaBetween,
  withDelta,
} from "./journal.ts";
export {
  type WireOptions,
  type Traffic,
  type LinkTraffic,
  type KindTraffic,
  type WireReading,
  WireMeter,
} from "./meter.ts";
