/** The age of Node's time zone data. Governments change their clocks at short notice, and a Node keeps the rules that it was built with. */

/** The Node that a Gradescope bundle installs. */
export const pinnedNode = "26.15.1";

/** The data of that Node. A test keeps the two in step. */
export const currentZoneData = "2026e";

/** The release of the tz database in use, such as `2026e`. */
export const zoneData = (): string => process.versions["tz"] ?? "unknown";

/** Whether a change of the rules before this moment could be missing: newer data is known, or the data's year ended half a year earlier. */
export function isZoneDataStale(moment: number): boolean {
  const version = zoneData();
  return (
    !/^\d{4}/.test(version) ||
    version < currentZoneData ||
    moment >= Date.UTC(Number.parseInt(version, 10) + 1, 6)
  );
}
