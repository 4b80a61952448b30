// Deprecated
export {
  /** @deprecated Internal. */ isPacket,
  /** @deprecated Internal. */ type Letter,
  /** @deprecated Internal. */ packed,
  /** @deprecated Internal. */ type Packed,
  /** @deprecated Internal. */ packedPhrases,
  /** @deprecated Internal. */ type PackedState,
  /** @deprecated Internal. */ type Packet,
  /** @deprecated Internal. */ type Packing,
} from "../../protocols/packets/index.ts";
