export * from "../compat/systems/ring.ts";
