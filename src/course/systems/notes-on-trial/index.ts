export {
  rolesBy,
  type Reply,
  counting,
  type Heard,
  type Vote,
  type PaxosRules,
  soundPaxosRules,
} from "./paxos.ts";
export { secondVoteScene } from "./scenes.ts";
