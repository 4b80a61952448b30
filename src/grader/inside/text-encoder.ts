/**
 * The realm has no TextEncoder, which the protocols' digests need. Like the standard one, this encodes UTF-8 and
 * substitutes the replacement character for unpaired surrogates.
 */
class Utf8Encoder {
  encode(text = ""): Uint8Array {
    const bytes: number[] = [];
    for (const character of text) bytes.push(...bytesOf(scalar(character.codePointAt(0)!)));
    return Uint8Array.from(bytes);
  }

  encodeInto(text: string, target: Uint8Array): { read: number; written: number } {
    let [read, written] = [0, 0];
    for (const character of text) {
      const bytes = this.encode(character);
      if (written + bytes.length > target.length) break;
      target.set(bytes, written);
      [read, written] = [read + character.length, written + bytes.length];
    }
    return { read, written };
  }

  get encoding(): string {
    return "utf-8";
  }
}

const scalar = (point: number): number => (point >= 0xd800 && point <= 0xdfff ? 0xfffd : point);

function bytesOf(point: number): readonly number[] {
  const tail = (shift: number): number => 0x80 | ((point >> shift) & 0x3f);
  if (point < 0x80) return [point];
  if (point < 0x800) return [0xc0 | (point >> 6), tail(0)];
  if (point < 0x10000) return [0xe0 | (point >> 12), tail(6), tail(0)];
  return [0xf0 | (point >> 18), tail(12), tail(6), tail(0)];
}

Object.defineProperty(globalThis, "TextEncoder", { value: Utf8Encoder, writable: true, configurable: true });
