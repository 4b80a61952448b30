import { deflate } from "pako";

/** The kernel uses this to encode PNG images. */
export const deflateSync = (data: Uint8Array): Uint8Array => deflate(data);

/** The CRC of RFC 1952, section 8. */
export function crc32(data: Uint8Array): number {
  let crc = ~0;
  for (const byte of data) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}
