export { unwrittenValue, withInitial, withUnknownInitial } from "./initial.ts";
export { type RecordedHistory, isLog } from "./jepsen.ts";
export {
  HistoryError,
  specificationOf,
  type AnyCall,
  type AnySpecification,
  type ObjectName,
} from "./objects.ts";
export { formatHistory, nothingToJudge, readHistory, readValue } from "./read.ts";
