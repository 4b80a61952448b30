import { expect, test } from "vitest";
import { kvServer, paxosServer, readSchedule } from "../../../src/tools/projects/index.ts";
import { answers, scenario } from "../../../src/tools/projects/scenarios.ts";

test.each([
  ['["put","a b",""]', kvServer, { kind: "put", key: "a b", value: "" }],
  ['["propose","__proto__"]', paxosServer, { kind: "propose", value: "__proto__" }],
  ["append k12", kvServer, { kind: "append", key: "k12", value: "a" }],
  ['get of the key "constructor"', kvServer, { kind: "get", key: "constructor" }],
  ['put of "" to the key "01"', kvServer, { kind: "put", key: "01", value: "" }],
  ['proposal of ""', paxosServer, { kind: "propose", value: "" }],
])("a saved failure may contain the operation %s", (name, { service }, operation) => {
  expect(service.isOperation(name)).toBe(true);
  expect(service.workload()(name, 3)).toEqual(operation);
});

test.each(["", "[", "[]", '["get"]', '["get",1]', '["put","x"]', '["propose","x"]', "get z", "put x y"])(
  "readSchedule rejects the operation %j",
  (name) => {
    expect(() => readSchedule(kvServer, scenario(1, [answers([name])]))).toThrow("unknown operation");
  },
);
