interface OwnModule<Module> {
  /** Says whose solution it is, and why. */
  readonly sentence: string;
  readonly module: Module;
}

/** The function `ownModule` of `paxoslab/study`. It reads the learner's files, so the cell passes it to the scene. */
export type LoadOwnModule = <Module>(exercise: string) => Promise<OwnModule<Module>>;
