// Supported
export { type Encoding, json, messagePack } from "../engine/wire/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Compression,
  /** @deprecated Internal. */ compressor,
  /** @deprecated Internal. */ type Compressor,
  /** @deprecated Internal. */ type Delta,
  /** @deprecated Internal. */ deltaBetween,
  /** @deprecated Internal. */ diskBytes,
  /** @deprecated Internal. */ DiskMeter,
  /** @deprecated Internal. */ type DiskReading,
  /** @deprecated Internal. */ framed,
  /** @deprecated Internal. */ headers,
  /** @deprecated Internal. */ journalBytes,
  /** @deprecated Internal. */ type JournalOptions,
  /** @deprecated Internal. */ type KindTraffic,
  /** @deprecated Internal. */ lengthPrefix,
  /** @deprecated Internal. */ type LinkTraffic,
  /** @deprecated Internal. */ recordHeader,
  /** @deprecated Internal. */ segmentSize,
  /** @deprecated Internal. */ type Traffic,
  /** @deprecated Internal. */ WireMeter,
  /** @deprecated Internal. */ type WireOptions,
  /** @deprecated Internal. */ wireReading,
  /** @deprecated Internal. */ type WireReading,
  /** @deprecated Internal. */ withDelta,
} from "../engine/wire/index.ts";
