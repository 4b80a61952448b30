/** A run in which the first implementation chooses two values, with one step per line. */
export function acceptor(): string {
  return `
    ask Bandra
    deliver prepare from Bandra to Bandra
    # TODO: Continue. The test lists the steps that are possible next.
  `;
}

/** The same for the second implementation. One node may crash, once. */
export function disk(): string {
  return `
  `;
}

/** The same for the third implementation. */
export function proposer(): string {
  return `
  `;
}
