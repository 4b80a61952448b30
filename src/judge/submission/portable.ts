// Runs in the submission's realm.

/** What a step may use under `verify`, but what Node, QuickJS and the browsers do not all have. An exercise refuses it everywhere. */
export const notPortable: readonly string[] = `
  Intl Temporal DisposableStack SuppressedError TextDecoder atob btoa
  Math.sumPrecise JSON.rawJSON JSON.isRawJSON Iterator.zip Iterator.zipKeyed Uint8Array.fromBase64 Uint8Array.fromHex
  Uint8Array.prototype.toBase64 Uint8Array.prototype.toHex Uint8Array.prototype.setFromBase64 Uint8Array.prototype.setFromHex
  ArrayBuffer.prototype.immutable ArrayBuffer.prototype.sliceToImmutable ArrayBuffer.prototype.transferToImmutable`
  .trim()
  .split(/\s+/)
  .concat(
    "input lastMatch lastParen leftContext rightContext $_ $& $+ $` $' $1 $2 $3 $4 $5 $6 $7 $8 $9"
      .split(" ")
      .map((name) => `RegExp.${name}`),
  );

/** The printable ASCII characters but the capitals, in the order of Unicode's root collation. */
const alphabet = "\t\n\v\f\r _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$0123456789abcdefghijklmnopqrstuvwxyz";

/** @param part a character, or a number, which has the rank of its first digit. */
function rankOf(part: string): number {
  const character = String.fromCodePoint(part.codePointAt(0)!);
  const index = alphabet.indexOf(character.toLowerCase());
  return index === -1 ? alphabet.length + character.toLowerCase().codePointAt(0)! : index;
}

/** As English does for ASCII: by the letters first, and then with small letters before capitals. Other characters follow in their order. */
export function compareText(a: string, b: string, isNumeric: boolean): number {
  const partsOf = (text: string): readonly string[] => text.match(isNumeric ? /\d+|[^]/gu : /[^]/gu) ?? [];
  const [left, right] = [partsOf(a), partsOf(b)];
  let byCase = 0;
  for (let at = 0; at < Math.min(left.length, right.length); at++) {
    const [one, other] = [left[at]!, right[at]!];
    const areNumbers = /^\d/.test(one) && /^\d/.test(other);
    const order = areNumbers ? Number(BigInt(one) - BigInt(other)) : rankOf(one) - rankOf(other);
    if (order !== 0) return Math.sign(order);
    byCase ||= Number(one !== one.toLowerCase()) - Number(other !== other.toLowerCase());
  }
  return Math.sign(left.length - right.length) || byCase;
}

/** As English does, such as 1,234.5. */
export function numberText(number: number | bigint): string {
  const text = String(typeof number === "bigint" ? number : Number(number.toFixed(3)));
  return text.replace(/\d+/, (digits) => digits.replaceAll(/\B(?=(?:\d{3})+$)/g, ","));
}
