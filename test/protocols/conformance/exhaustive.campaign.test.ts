import { flexible, majority, nodes } from "../../../src/protocols/core/index.ts";
import { paxosWorld, testWorlds, third } from "./paxos-worlds.ts";

testWorlds([
  paxosWorld("a majority of 3", majority(nodes(3)), third),
  paxosWorld("all of 3 to prepare, 1 to accept", flexible(nodes(3), { phase1: 3, phase2: 1 }), third),
]);
