/** A file that an import left as it was, with the backup that has the incoming version. */
export interface NotTaken {
  readonly path: string;
  readonly backup: string;
  /** Whether the incoming version is known to be older. */
  readonly age: "older" | "unknown";
}

/** Tells the learner why a file stayed as it was, and where the other version is. */
export function describeNotTaken({ path, backup, age }: NotTaken): string {
  const name = path.replace(/^.*\//, "");
  if (age === "older") return `${name} is newer here, so it stays. The file’s version is kept as ${backup}.`;
  const advice = path.startsWith("notebooks/") ? "" : " Its page shows the difference, and lets you choose.";
  return `${name} has two versions. Yours stays, and the file’s is kept as ${backup}.${advice}`;
}
