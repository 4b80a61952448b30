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

/** The block on which the replica locks, or null to leave its lock as it is. */
export function locks({ b1 }: Chain): Block | null {
  return b1;
}

/** The block that the replica executes together with its ancestors, or null. */
export function commits({ b1 }: Chain): Block | null {
  // TODO: no other replica need be locked on this block yet.
  return b1;
}
