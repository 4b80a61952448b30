/** One operation in the history of a register. */
export interface Call {
  readonly client: number;
  readonly kind: "read" | "write";
  /** What it writes, or what it has read. */
  readonly value: number;
  readonly invokedAt: number;
  /** Infinity for the write that gets no reply. */
  readonly returnedAt: number;
}

export const precedes = (a: Call, b: Call): boolean => a.returnedAt < b.invokedAt;
