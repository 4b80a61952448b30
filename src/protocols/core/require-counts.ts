/** @throws RangeError unless every setting is a positive integer or Infinity. */
export function requireCounts(settings: Readonly<Record<string, number>>): void {
  for (const [setting, value] of Object.entries(settings)) {
    if (value >= 1 && (Number.isInteger(value) || value === Infinity)) continue;
    throw new RangeError(`${setting} must be a positive integer or Infinity; got ${value}.`);
  }
}
