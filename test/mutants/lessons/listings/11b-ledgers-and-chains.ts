import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "11b-ledgers-and-chains",
  protocol: ["megastore-code"],
  except: ["invalidateTimer", "openingEntry"],
  check: ["megastore-check"],
  unsafe: {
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
    "a duplicate report counts": ["withNode(read.reported, from)", "[...read.reported, from]"],
    "an applied entry is not persisted": ["save({ ...site, applied: entry", "next({ ...site, applied: entry"],
    "the number of a read is not persisted": ["save({ ...site, reads", "next({ ...site, reads"],
    "a restarted coordinator is valid if nothing is waiting to be applied": [
      "...input.persisted, isUpToDate: false",
      "...input.persisted, isUpToDate: input.persisted.highest === input.persisted.applied.position",
    ],
  },
  harmless: {},
  surviving: {},
};
