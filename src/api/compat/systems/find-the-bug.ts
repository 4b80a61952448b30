// Internal
export {
  /** @internal */ type Replay,
  /** @internal */ type Suspect,
  /** @internal */ suspects,
} from "../../../course/systems/find-the-bug/index.ts";
