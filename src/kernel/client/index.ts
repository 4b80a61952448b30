/** A Jupyter client that finds, starts and talks to kernels of any language. Its kernels never outlive this process. */
export {
  describeExit,
  KernelDiedError,
  KernelInterruptError,
  KernelNotFoundError,
  KernelStartError,
  type ExitReason,
} from "./errors.ts";
export { installKernelSpec, uninstallKernelSpec, type InstallOptions, type InstallTarget } from "./spec.ts";
export { startKernel, type ExecuteOptions, type ExecuteReply, type Kernel } from "./kernel.ts";
export { findKernelSpec, findKernelSpecs, ownSpec, type KernelSpec } from "./spec.ts";
export type { Channel, JsonObject, Message, RequestChannel } from "../messaging/message.ts";
