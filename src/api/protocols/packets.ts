export * from "../compat/protocols/packets.ts";
