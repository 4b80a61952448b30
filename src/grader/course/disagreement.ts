/** Compares a platform's opinion of a submission's lateness with the course file's, which reveals a deadline that has moved. */
import { formatCount } from "../../text/index.ts";
import type { PlatformLateness } from "../class/schema.ts";
import type { Deadline } from "./deadline.ts";

interface Moments {
  readonly at: number;
  /** The student's deadline, with all extensions. */
  readonly until: number;
  /** The deadline that the platform should have, which lacks the extensions in the course file. */
  readonly shared: number;
}

const minute = 60_000;
const day = 24 * 60 * minute;

/** Describes the disagreement, unless there is none or the course's grace period or extensions account for it. */
export function disagreementOf(
  platform: PlatformLateness,
  deadline: Deadline,
  { at, until, shared }: Moments,
): string | undefined {
  const days = deadline.daysLate(at, until);
  const recorded = deadline.timeOf(platform.at ?? "") ?? at;
  // The instructor has replaced the time on which the platform's opinion rests.
  if (deadline.daysLate(recorded, until) !== days) return undefined;
  // A platform's deadline is at the start of its minute, and its times may lack the seconds.
  const isLateAfter = (end: number): boolean => {
    const [min, max] = [recorded - end, recorded - end + 2 * minute];
    const [minDays, maxDays] = platform.days ?? [1, Infinity];
    return min > -minute && Math.ceil(max / day) >= minDays && Math.ceil(min / day) <= maxDays;
  };
  const isExtendedEnough = days === 0 && until > shared;
  if (platform.isLate ? isExtendedEnough || [shared, until].some(isLateAfter) : days === 0) return undefined;
  const theirs = platform.isLate ? (platform.status ?? "late") : "on time";
  const ours = days === 0 ? "on time" : `${formatCount(days, "day")} late`;
  return `It is ${theirs} in ${platform.name}, but ${ours} by the course file.`;
}
