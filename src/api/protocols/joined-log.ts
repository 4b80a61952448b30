// Used by the course
export type { Campaign, Disk, Memory, Recovered } from "../../protocols/joined-log/index.ts";
