/**
 * What the states, messages and decisions of a protocol may be, when two of them are equal, and how they are copied and keyed.
 *
 * *Data* consists of primitives, arrays, records, `Map`s, `Set`s and instances of other classes. Two values are equal if
 * they have the same contents:
 *
 * - The order of a record's fields, and of the entries of a `Map` or `Set`, does not matter, and neither does whether a
 *   record has a prototype.
 * - An `undefined` field counts as missing, a hole in an array as `undefined`, and -0 as 0. `NaN` equals itself.
 * - An instance consists of the name of its class, its public fields and the result of its `toJSON`. If that leaves out
 *   private fields, the instance equals only itself, as a function does.
 *
 * The simulator, the properties and the linearizability checker accept all data. The searches store and replay states, so they
 * accept only *plain data*, which is what JSON can represent, and reject anything else with the path of the field.
 */
export { copyOf, normalised } from "./copy.ts";
export { compareData, dataKey, orderedKey, sameData, sameInOrder } from "./equality.ts";
export { formatData, formatThrown, formatValue } from "./format.ts";
export { frozenCopy, hashOf, mix, reversedCopy, sealed, unfrozenCopy } from "./interning.ts";
export { classOf, fieldOf, isFrozenCopy, isObject, isPlainObject, orderKey, typesKey } from "./kinds.ts";
export { PlainDataError, requirePlainData, undefinedFieldIn } from "./plain.ts";
export { largestField, sizeOf } from "./size.ts";
export { hasPrivateFields, maxDepth } from "./kinds.ts";
