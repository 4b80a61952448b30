/**
 * The stream layer of Azure Storage. Read vocabulary.ts first, then data-path.ts (the writer and the extent
 * nodes), and then manager.ts (what happens when an append fails).
 */
export {
  streamNodes,
  type StreamDayOptions,
  type Hosted,
  type StreamDay,
  streamDay,
  acknowledgedStays,
  managersFail,
  twoOfThreeScene,
} from "./scenarios.ts";
export { streamLayer } from "./manager.ts";
export {
  type Managers,
  type StreamLayer,
  type DataMessage,
  type SealMessage,
  type CopyMessage,
  type Block,
  type Acknowledged,
  type Sealed,
  type ManagerNode,
  type Sealing,
  type ExtentNode,
  type Pending,
  type Replicas,
  type Replica,
  type Writer,
  type StreamConfiguration,
  type StreamRules,
  type Extent,
  type ManagerState,
  type ManagerCommand,
  type ManagerResult,
  managerService,
} from "./vocabulary.ts";
