const knownPure = new WeakSet<object>();

/**
 * Marks a protocol or service of this package as one that never changes data in place. The simulator then skips its
 * defensive copies, which would double the time of a run. A wrapper or a modified copy does not inherit the mark. For a
 * property, the mark says that it compares nothing by identity, so the second opinion need not repeat its observations.
 *
 * @param dependencies code that the caller supplies, such as a service or replaced rules. The mark is set only if each
 * is absent, is an empty set of replacements, or has the mark itself.
 */
export function markPure<Code extends object>(
  code: Code,
  ...dependencies: readonly (object | undefined)[]
): Code {
  if (dependencies.every((other) => other === undefined || knownPure.has(other) || isEmpty(other)))
    knownPure.add(code);
  return code;
}

const isEmpty = (code: object): boolean => code.constructor === Object && Object.keys(code).length === 0;

export const isKnownPure = (code: object): boolean => knownPure.has(code);
