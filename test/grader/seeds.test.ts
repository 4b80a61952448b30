import { expect, it } from "vitest";
import {
  classSeedFromText,
  isProtectedSeed,
  randomClassSeed,
  studentSeed,
} from "../../src/grader/class/seeds.ts";

it.each([
  [7, 1_393_900_359],
  [-7, 2_467_227_879],
  [2_000_000_011, 2_425_267_134],
  [20_261_201_235_900, 2_445_701_336],
  [Number.MAX_SAFE_INTEGER, 3_940_260_117],
])("the class seed %d gives a student the same seed as in release 0.2.0", (classSeed, expected) => {
  expect(isProtectedSeed(classSeed)).toBe(false);
  expect(studentSeed(classSeed, "Asha Rao", "ballots")).toBe(expected);
});

it("studentSeed derives a stable value from a protected class seed (scrypt and HMAC-SHA-256)", () => {
  expect(studentSeed(612_345_678_901_234, "Asha Rao", "ballots")).toBe(3_875_182_351);
});

it("studentSeed depends on a protected seed's high bits, the student and the exercise", () => {
  const seed = 612_345_678_901_234;
  const seeds = [
    studentSeed(seed, "Asha Rao", "ballots"),
    studentSeed(seed + 2 ** 32, "Asha Rao", "ballots"),
    studentSeed(seed, "Bela Sen", "ballots"),
    studentSeed(seed, "Asha Rao", "quorum"),
  ];
  expect(new Set(seeds).size).toBe(4);
});

it("random seeds and seeds from a text are protected", () => {
  expect(isProtectedSeed(randomClassSeed())).toBe(true);
  expect(isProtectedSeed(classSeedFromText("monsoon over Mumbai"))).toBe(true);
});
