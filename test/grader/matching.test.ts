import { expect, it } from "vitest";
import { Directory, identityOf } from "../../src/grader/class/matching.ts";
import { readRoster } from "../../src/grader/index.ts";

const roster = new Directory(
  readRoster(
    `Name,Email,ID,GitHub,Group
Asha Rao,asha@uni.example,5001,rao,Team Red
Wei Chen,wei1@uni.example,5002,wc1,Team Red
Wei Chen,wei2@uni.example,5003,wc2,Team Blue
Li Ming,li@uni.example,,,A
Ming Li,ming@uni.example,,,A
`,
    "class.csv",
  ),
);

it.each([
  ["a name", "Asha Rao", null, "name", ["asha"]],
  ["a name in Moodle, whose number is not the roster's", "Asha Rao_5002", "moodle", "name", ["asha"]],
  ["a name that two students have", "Wei Chen", null, "ambiguous", []],
  ["a namesake with an address", "Wei Chen wei2@uni.example", null, "identifier", ["wei2"]],
  ["a namesake as messages write them", "Wei Chen wei1@uni.example (2)", null, "identifier", ["wei1"]],
  ["a namesake with a number", "chenwei_5003", "canvas", "identifier", ["wei2"]],
  ["a changed name", "guptaasha_5001", "canvas", "identifier", ["asha"]],
  ["a known name with another number", "raoasha_5009", "canvas", "contradiction", []],
  ["a known name with another address", "Asha Rao ar@mail.example", null, "contradiction", []],
  ["one student's name with another's number", "raoasha_5002", "canvas", "contradiction", []],
  ["a name whose reverse is another student's", "Ming Li", null, "name", ["ming"]],
  ["that name in Canvas, which reverses names", "liming_77", "canvas", "ambiguous", []],
  ["a repository", "hw-1-wc2", null, "identifier", ["wei2"]],
  ["a group in Moodle", "Team Red_5003", "moodle", "group", ["asha", "wei1"]],
  ["a group in Canvas", "teamred_5002", "canvas", "group", ["asha", "wei1"]],
  ["a group in Canvas with the number of an outsider", "teamred_5003", "canvas", "contradiction", []],
  ["the repository of a group", "hw-1-team-red", null, "group", ["asha", "wei1"]],
  ["a repository that ends like a tutorial group", "hw-1-zoya-a", null, "unknown", []],
] as const)("Directory.match with %s: %s", (_, student, platform, basis, students) => {
  const match = roster.match(identityOf(student, platform));
  expect([match.basis, match.members.map(({ email }) => email!.split("@")[0])]).toEqual([basis, students]);
  expect(match.doubt !== undefined).toBe(students.length === 0);
});
