import { listing as lesson02 } from "./02-single-decree.ts";
import { listing as lesson03 } from "./03-failures.ts";
import { listing as lesson05 } from "./05-multi-paxos.ts";
import { listing as lesson05b } from "./05b-multi-paxos-in-code.ts";
import { listing as lesson08 } from "./08-fast-paxos.ts";
import { listing as lesson09 } from "./09-byzantine.ts";
import { listing as viewChange } from "./09-view-change.ts";
import { listing as lesson09b } from "./09b-hotstuff.ts";
import { listing as lesson10 } from "./10-relatives.ts";
import { listing as lesson10b } from "./10b-quorums-and-commit.ts";
import { listing as lesson11b } from "./11b-ledgers-and-chains.ts";

export const listings = [
  lesson02,
  lesson03,
  lesson05,
  lesson05b,
  lesson08,
  lesson09,
  viewChange,
  lesson09b,
  lesson10,
  lesson10b,
  lesson11b,
].map((listing) => ({ name: listing.lesson, ...listing }));
