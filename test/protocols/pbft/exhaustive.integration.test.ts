import { it } from "vitest";
import { expectAgreement } from "./lying-primary.ts";

it("PBFT with four replicas and a lying primary keeps agreement on one request", () =>
  expectAgreement(["drains"], 96_896));
