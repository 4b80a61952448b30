export * from "../core.ts";
