import { expect, test } from "vitest";
import { digestOf, searches } from "./digests.ts";

// A refactoring must keep these digests. After a deliberate change to the search or to one of the protocols, record them with `-u`.
test("BranchingSearch plays the recorded rounds in every mode", () => {
  const digests = Object.entries(searches).map(([name, search]) => `${name}: ${digestOf(search)}`);

  expect(digests).toMatchInlineSnapshot(`
    [
      "Paxos, 3 servers: 33aeacfb1fea",
      "forgetful Paxos, 5 servers: ff823fa4938f",
      "Raft, 5 servers: 2061d1aeae8e",
      "forgetful Raft, 3 servers: a17d1edd7512",
      "model of a register: 6329e7526465",
      "model of Raft: 14eddc67de3e",
    ]
  `);
});
