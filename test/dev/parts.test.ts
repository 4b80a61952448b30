import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parts, partsAndSuites, usableBy } from "../../dev/parts.ts";
import { root } from "../../dev/places.ts";
import { kindOf, testFiles } from "../support/kinds.ts";
import { loadedBy } from "./imports.ts";

const names = Object.keys(parts);

const entriesOf = (folder: string) => readdirSync(join(root, folder)).filter((name) => !name.startsWith("."));

it("src has a folder for each part, and test also one for each suite", () => {
  expect(entriesOf("src").toSorted()).toEqual(names.toSorted());
  expect(entriesOf("test").toSorted()).toEqual(Object.keys(partsAndSuites).toSorted());
});

describe.each(names)("the part %s", (part) => {
  it("uses only parts that come before it", () => {
    expect(names.slice(names.indexOf(part) + 1).filter((later) => usableBy(part).has(later))).toEqual([]);
  });

  it("has the folders that the table orders or calls pure", () => {
    const { folders = [], pure = [] } = parts[part]!;
    const listed = [...folders, ...(pure === true ? [] : pure)].filter((name) => name !== "*");
    expect(entriesOf(`src/${part}`)).toEqual(expect.arrayContaining(listed));
  });

  it("has unit tests that load only the parts that it may use, and integration tests that load others", () => {
    const usable = usableBy(part);
    const borrowed = (test: string) =>
      [...loadedBy(test)].find((file) => file.startsWith("src/") && !usable.has(file.split("/")[1]!));
    const misnamed = testFiles()
      .filter(
        (test) => test.startsWith(`test/${part}/`) && kindOf(test) === "quick" && !test.includes("/e2e/"),
      )
      .filter((test) => test.endsWith(".integration.test.ts") !== (borrowed(test) !== undefined))
      .map((test) => `${test} loads ${borrowed(test) ?? "no higher part"}`);
    expect(misnamed, "Exactly the tests that load a higher part are named NAME.integration.test.ts").toEqual(
      [],
    );
  });
});
