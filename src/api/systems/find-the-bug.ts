// Used by the course
export { replay, replayText, type SuspectName } from "../../course/systems/find-the-bug/index.ts";

// Deprecated
export {
  /** @deprecated Internal. */ type Replay,
  /** @deprecated Internal. */ type Suspect,
  /** @deprecated Internal. */ suspects,
} from "../../course/systems/find-the-bug/index.ts";
