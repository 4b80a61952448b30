import { it } from "vitest";
import { expectAgreement } from "./lying-primary.ts";

it("PBFT with four replicas and a lying primary keeps agreement on one of two requests", () =>
  expectAgreement(["drains", "pumps"], 601_209));
