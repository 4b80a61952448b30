/** An honest wrong solution, such as people write it: it need not be one of the judge's planted bugs. */
export interface WrongTry<Module> {
  /** What is wrong about it. */
  readonly name: string;
  readonly module: Module;
  /** The cases that the judge takes for causes with its usual seed, the first one to mend first. */
  readonly causes: readonly string[];
}
