export * from "../compat/protocols/naive-votes.ts";
