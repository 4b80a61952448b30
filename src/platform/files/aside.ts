/** Names for damaged files that are set aside. */

/** Matches the end of such a name. */
export const asideSuffix = /\.unreadable(?:-\d+)?$/;

/** The first free name among `NAME.unreadable`, `NAME.unreadable-2` and so on, so that no earlier file is overwritten. */
export function asidePath(path: string, isTaken: (path: string) => boolean): string {
  const first = `${path.replace(asideSuffix, "")}.unreadable`;
  let free = first;
  for (let number = 2; isTaken(free); number++) free = `${first}-${number}`;
  return free;
}
