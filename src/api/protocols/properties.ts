export * from "../properties.ts";
