/** Accepting does not raise the promise, so ballot 1:0 replaces the proposal of 1:1, and ballot 1:2 hears of the wrong value. */
export function acceptor(): string {
  return `
    ask Bandra
    deliver prepare from Bandra to Bandra
    deliver prepare from Bandra to Andheri
    deliver promise from Bandra to Bandra
    deliver promise from Andheri to Bandra

    ask Kurla
    deliver prepare from Kurla to Kurla
    deliver prepare from Kurla to Andheri
    deliver promise from Kurla to Kurla
    deliver promise from Andheri to Kurla
    deliver accept from Kurla to Kurla
    deliver accept from Kurla to Bandra      # the pumps are chosen
    deliver accept from Bandra to Bandra     # Bandra forgets them

    ask Andheri
    deliver prepare from Andheri to Bandra
    deliver prepare from Andheri to Andheri
    deliver promise from Bandra to Andheri
    deliver promise from Andheri to Andheri
    deliver accept from Andheri to Andheri
    deliver accept from Andheri to Bandra    # the drains are chosen, too
  `;
}

/** The acceptor persists its state from before the promise, so Andheri forgets that promise in a crash. */
export function disk(): string {
  return `
    ask Bandra
    deliver prepare from Bandra to Bandra
    deliver prepare from Bandra to Kurla
    deliver promise from Bandra to Bandra
    deliver promise from Kurla to Bandra

    ask Kurla
    deliver prepare from Kurla to Kurla
    deliver prepare from Kurla to Andheri
    deliver promise from Kurla to Kurla
    deliver promise from Andheri to Kurla

    crash Andheri
    restart Andheri
    deliver accept from Bandra to Bandra
    deliver accept from Bandra to Andheri    # the drains are chosen
    deliver accept from Kurla to Kurla
    deliver accept from Kurla to Andheri     # the pumps are chosen, too
  `;
}

/** Promises for ballot 1:0 are counted for ballot 2:0, although they cannot report what was accepted in between. */
export function proposer(): string {
  return `
    ask Bandra
    deliver prepare from Bandra to Bandra
    deliver prepare from Bandra to Kurla
    timer Bandra

    ask Kurla
    deliver prepare from Kurla to Kurla
    deliver prepare from Kurla to Andheri
    deliver promise from Kurla to Kurla
    deliver promise from Andheri to Kurla
    deliver accept from Kurla to Kurla
    deliver accept from Kurla to Andheri     # the pumps are chosen

    deliver promise from Bandra to Bandra
    deliver promise from Kurla to Bandra
    deliver accept from Bandra to Bandra
    deliver accept from Bandra to Kurla      # the drains are chosen, too
  `;
}
