export * from "./compare.ts";
export * from "./core.ts";
export * from "./properties.ts";
export * from "./sim.ts";
