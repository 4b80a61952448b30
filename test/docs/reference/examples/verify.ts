// The model checker, its counterexamples, and models of the built-in protocols.
import { singleDecreeModel, verify } from "paxoslab/verify";

const result = await verify(singleDecreeModel({ nodes: 3, proposers: 2, ballots: 2 }));
console.log(result.outcome.kind);
