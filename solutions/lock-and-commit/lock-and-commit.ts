/** A certified block, identified by its view. */
export interface Block {
  readonly view: number;
}

/** Block `b2` has just been certified, `b1` is its parent, and `b0` is the parent of `b1`. An executed or missing block is null. */
export interface Chain {
  readonly b2: Block;
  readonly b1: Block | null;
  readonly b0: Block | null;
}

/** A quorum has voted for `b2`, which carries the certificate of `b1`, so the next leader will hear of that certificate. */
export function locks({ b1 }: Chain): Block | null {
  return b1;
}

/** The voters of `b2` have locked on `b0`. The views must be consecutive, or a certificate from a view in between could override those locks. */
export function commits({ b2, b1, b0 }: Chain): Block | null {
  const isConsecutive = b1?.view === b2.view - 1 && b0?.view === b2.view - 2;
  return isConsecutive ? b0 : null;
}
