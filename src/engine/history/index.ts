export { unwrittenValue, withInitial } from "./initial.ts";
export type { RecordedHistory } from "./jepsen.ts";
export { HistoryError, objectNames, specificationOf } from "./objects.ts";
export type { AnyCall, AnySpecification, ObjectName } from "./objects.ts";
export { formatHistory, nothingToJudge, readHistory, readValue } from "./read.ts";
