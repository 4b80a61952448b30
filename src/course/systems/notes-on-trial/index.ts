export { rolesBy, type Heard, type PaxosRules, soundPaxosRules } from "./paxos.ts";
export { secondVoteScene } from "./scenes.ts";
