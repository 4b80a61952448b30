// Used by the course
export {
  type Heard,
  type PaxosRules,
  rolesBy,
  secondVoteScene,
  soundPaxosRules,
} from "../../course/systems/notes-on-trial/index.ts";
