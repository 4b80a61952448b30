// Internal
export {
  /** @internal */ isPacket,
  /** @internal */ type Letter,
  /** @internal */ packed,
  /** @internal */ type Packed,
  /** @internal */ type PackedState,
  /** @internal */ type Packet,
  /** @internal */ type Packing,
} from "../../../protocols/packets/index.ts";
export { /** @internal */ packedPhrases } from "../../deprecated/protocols/packets.ts";
