/**
 * What a step may use. The checker watches everything else, and the judges remove it, so whatever a later JavaScript or Node adds is
 * refused until it is listed here.
 */

/** All members, or only these. */
export type Members = "all" | readonly string[];

const words = (text: string): readonly string[] => text.trim().split(/\s+/);

const whole = (names: string): Readonly<Record<string, Members>> =>
  Object.fromEntries(words(names).map((name) => [name, "all"]));

/** `Date` is pure only with arguments. `console` cannot affect a result. */
export const allowedGlobals: Readonly<Record<string, Members>> = {
  ...whole(`
    globalThis undefined NaN Infinity isFinite isNaN parseFloat parseInt console structuredClone
    Object Function Array Boolean Number BigInt String Symbol RegExp JSON Map Set WeakMap WeakSet Iterator Promise Proxy Reflect
    Error AggregateError EvalError RangeError ReferenceError SuppressedError SyntaxError TypeError URIError DisposableStack
    ArrayBuffer Buffer DataView Int8Array Int16Array Int32Array BigInt64Array Float16Array Float32Array Float64Array
    Uint8Array Uint8ClampedArray Uint16Array Uint32Array BigUint64Array TextDecoder TextEncoder
    atob btoa decodeURI decodeURIComponent encodeURI encodeURIComponent escape unescape`),
  Math: words(`
    abs acos acosh asin asinh atan atan2 atanh cbrt ceil clz32 cos cosh exp expm1 f16round floor fround hypot imul log log10 log1p
    log2 max min pow round sign sin sinh sqrt sumPrecise tan tanh trunc`),
  Date: words("UTC parse"),
  Temporal: words(
    "Duration Instant PlainDate PlainDateTime PlainMonthDay PlainTime PlainYearMonth ZonedDateTime",
  ),
  Intl: words("Collator ListFormat NumberFormat PluralRules Segmenter"),
};

/** Node's modules, which only the checker provides. */
export const allowedModules: Readonly<Record<string, Members>> = {
  ...whole("assert assert/strict buffer console events querystring string_decoder util util/types"),
  crypto: words("createHash createHmac hash timingSafeEqual sign verify"),
  process: words("stdout stderr"),
};

/** The members of an object that are not allowed. Constants, such as `Math.PI`, cannot be replaced and always are. */
export const membersBeyond = (allowed: Members, owner: object): readonly string[] =>
  allowed === "all"
    ? []
    : Object.getOwnPropertyNames(owner).filter(
        (key) =>
          !allowed.includes(key) &&
          !["name", "length", "constructor"].includes(key) &&
          Object.getOwnPropertyDescriptor(owner, key)!.configurable === true,
      );

export const globalsBeyondAllowed = (realm: object): readonly string[] =>
  membersBeyond(Object.keys(allowedGlobals), realm);
