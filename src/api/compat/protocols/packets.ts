// Internal
export {
  /** @internal */ isPacket,
  /** @internal */ type Letter,
  /** @internal */ packed,
  /** @internal */ type Packed,
  /** @internal */ packedPhrases,
  /** @internal */ type PackedState,
  /** @internal */ type Packet,
  /** @internal */ type Packing,
} from "../../../protocols/packets/index.ts";
