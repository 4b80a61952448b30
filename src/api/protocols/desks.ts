export * from "../compat/protocols/desks.ts";
