// A namespace import of the entry point itself would make the bundler add an export for the namespace to `paxoslab/core`.
export * from "../../api/core.ts";
