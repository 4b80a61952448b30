import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "11b-ledgers-and-chains",
  protocol: ["megastore-code"],
  except: ["invalidateTimer", "openingEntry"],
  check: ["megastore-check"],
  unsafe: {
    "a balance of zero counts as missing": ["balance: balance - 100", "balance: (balance || 500) - 100"],
    "positions are sorted as strings": [
      "Math.max(site.highest, m.entry.position)",
      "[site.highest, m.entry.position].sort()[1]!",
    ],
    "a majority is enough": [" && isCovered", ""],
    "a write needs no majority": ["isChosen && ", ""],
    "a read returns an entry that is only accepted": [
      "{ ...site, highest }",
      "{ ...site, highest, applied: m.entry }",
    ],
    "a late acknowledgement counts for the next write": [
      "must not count.\n        if (write?.entry.position !== m.entry.position)",
      "\nif (write === null)",
    ],
    "a read does not wait for the entry": [" || site.applied.position < read.position", ""],
    "an old report counts": [" || m.id !== site.reads", ""],
    "a restarted coordinator is valid": ["persisted, isUpToDate: false", "persisted"],
    "a position is granted twice": ["position <= site.highest", "position < site.highest"],
    "a late accept lowers the highest position": [
      "Math.max(site.highest, m.entry.position)",
      "m.entry.position",
    ],
    "an applied entry is not persisted": ["save({ ...site, applied: entry", "next({ ...site, applied: entry"],
    "the number of a read is not persisted": ["save({ ...site, reads", "next({ ...site, reads"],
    "a restarted coordinator is valid if nothing is waiting to be applied": [
      "...input.persisted, isUpToDate: false",
      "...input.persisted, isUpToDate: input.persisted.highest === input.persisted.applied.position",
    ],
  },
  stalling: {
    // It takes five sites to violate safety, but the first search already runs out of work, so that stage is skipped.
    "a duplicate report counts": ["withNode(read.reported, from)", "[...read.reported, from]"],
  },
  harmless: {
    "A site only receives again what it already knows.": [
      "megastore: [self] → []",
      "megastore: [from] → []",
      "megastore: m.entry.position <= site.applied.position → m.entry.position < site.applied.position",
      "megastore: [self] → [] #3",
    ],
    "Only a name or a placeholder changes.": ['megastore: "Megastore" → ""'],
    "Positions and the numbers of reads still increase, which is all that matters.": [
      "megastore: 0 → (-1)",
      "megastore: 0 → 1 #2",
      "megastore: 1 → 2",
      "megastore: 1 → 2 #2",
    ],
    "The left operand is never a falsy value that differs from the default.": [
      "megastore: site.write?.accepted ?? sites → ((site.write?.accepted) || (sites))",
    ],
  },
  surviving: {
    "only makes operations wait or fail more often": [
      "mayAcknowledge: [...accepted, ...invalidated] → [...accepted]",
      "megastore: sites.filter((site) => !known.includes(site)) → sites",
      "megastore: site.applied.position < read.position → site.applied.position <= read.position",
      "megastore: { ...site, read } → ({ ...site })",
      "megastore: write?.entry.position !== m.entry.position → true",
      "megastore: { ...site, write: { ...write, accepted: [from] } } → ({ ...site })",
      "megastore: { ...write, accepted: [from] } → ({ ...write })",
      "megastore: [from] → [] #2",
      "megastore: { ...write, invalidated: withNode(write.invalidated, from) } → ({ ...write })",
      "megastore: true → false",
      "megastore: input.persisted === null → false",
      "megastore: site.write?.accepted ?? sites → sites",
      "megastore: site.isUpToDate → false",
      "megastore: [self] → [] #2",
    ],
  },
};
