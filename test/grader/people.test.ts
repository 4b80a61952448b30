import { describe, expect, it } from "vitest";
import { mergeReports, readRoster, type ClassReport, type Grade } from "../../src/grader/index.ts";
import { withNames } from "./fixtures.ts";

/** A report of one piece of homework; Moodle's downloads have names such as `Asha Rao_4711`. */
function homework(exercise: string, students: readonly (string | Partial<Grade>)[], seed = 7): ClassReport {
  const grades = students.map((one): Grade => {
    const its = typeof one === "string" ? { student: one } : one;
    const student = its.student!;
    const download = /\s.*_\d+$/.test(student) ? { download: `${student}_assignsubmission_file` } : {};
    return { exercise, of: 1, result: { kind: "not readable", sentence: "" }, ...download, ...its, student };
  });
  return { version: 1, seed, exercises: [exercise], grades };
}

/** Each student with what they have handed in. */
const rows = ({ grades }: ClassReport): Readonly<Record<string, readonly string[]>> =>
  Object.fromEntries(
    [...Map.groupBy(grades, ({ student }) => student)].map(([student, its]) => [
      student,
      its.flatMap(({ exercise, result }) => (result.kind === "not handed in" ? [] : exercise)),
    ]),
  );

const all = ["quorum", "acceptor"];

describe("mergeReports joins a student's assignments", () => {
  it.each([
    ["in Moodle, which has another number for each assignment", "Asha Rao_4711", "Asha Rao_5822", "Asha Rao"],
    ["in Canvas, by the number", "raoasha_11", "raoasha_11", "raoasha_11"],
    ["in folders with names", "Asha", "Asha", "Asha"],
  ])("%s", (_, first, second, student) => {
    const joined = mergeReports([homework("quorum", [first]), homework("acceptor", [second], 8)]);
    expect(rows(joined)).toEqual({ [student]: all });
    expect(joined.seeds).toEqual({ quorum: 7, acceptor: 8 });
  });

  it("in GitHub Classroom, whose repository names begin with the assignment", () => {
    const [first, second] = [
      ["hw-1-asha", "hw-1-bela-s"],
      ["hw-2-asha", "hw-2-bela-s", "hw-2-chitra"],
    ];
    expect(rows(mergeReports([homework("quorum", first), homework("acceptor", second)]))).toEqual({
      asha: all,
      "bela-s": all,
      "hw-2-chitra": ["acceptor"],
    });
  });

  it("but not if the names have only a trailing number in common", () => {
    const reports = [
      homework("quorum", ["team-a-1", "team-a-2"]),
      homework("acceptor", ["team-b-1", "team-b-2"]),
    ];
    expect(Object.keys(rows(mergeReports(reports)))).toHaveLength(4);
  });

  it("with a note that it matched by name, unless a roster confirms the match", () => {
    const reports = [homework("quorum", ["Asha Rao_4711"]), homework("acceptor", ["Asha Rao_5822"])];
    expect(mergeReports(reports).notes).toEqual([
      expect.stringMatching(
        /^Equal names in different assignments were assumed to be the same student: Asha Rao\./,
      ),
    ]);
    const roster = readRoster("Name,Email\nAsha Rao,asha@uni.example\n", "class.csv");
    expect(mergeReports(reports, roster).notes).toBeUndefined();
  });

  it("across platforms, given a roster", () => {
    const roster = readRoster("Name,Email,GitHub\nAsha Rao,asha@uni.example,ar7\n", "class.csv");
    const reports = [
      homework("quorum", ["Asha Rao_4711"]),
      homework("acceptor", ["raoasha_11"]),
      homework("learner", ["hw-3-ar7"]),
    ];
    expect(rows(mergeReports(reports, roster))).toEqual({ "Asha Rao": ["quorum", "acceptor", "learner"] });
  });
});

it("mergeReports does not join assignments that share an exercise, and explains why", () => {
  const again = (seed: number): ClassReport => {
    const { grades } = homework("quorum", ["Asha Rao_5822", "Bela Sen_5823"]);
    const more = homework("acceptor", ["Asha Rao_5822", "Bela Sen_5823"]).grades;
    return { version: 1, seed, exercises: ["quorum", "acceptor"], grades: [...grades, ...more] };
  };
  const first = homework("quorum", ["Asha Rao_4711", "Bela Sen_4712"]);
  expect(() => mergeReports([first, again(8)])).toThrow(
    /both have quorum, but one has seed 7 and another has seed 8\. .*remove quorum from one of them/,
  );
  expect(mergeReports([first, again(7)]).notes).toEqual([
    expect.stringMatching(/^The same exercise is in several .*not joined: Asha Rao; Bela Sen\./),
  ]);
});

describe("mergeReports keeps two students with the same name apart", () => {
  const first = homework("quorum", ["Bela Sen_2", "Bela Sen_3"]);

  it("and notes that email addresses would distinguish them", () => {
    const joined = mergeReports([first, homework("acceptor", ["Bela Sen_12"])]);
    expect(rows(joined)).toEqual({
      "Bela Sen_12": ["acceptor"],
      "Bela Sen_2": ["quorum"],
      "Bela Sen_3": ["quorum"],
    });
    expect(joined.notes).toEqual([
      expect.stringMatching(
        /^Several students have the same name.*Bela Sen_2; Bela Sen_3; Bela Sen_12\..*Email addresses/,
      ),
    ]);
  });

  it("if the roster has two of them, though each has handed in one piece of homework", () => {
    const roster = readRoster("Name,Email\nBela Sen,b1@uni.example\nBela Sen,b2@uni.example\n", "class.csv");
    const joined = mergeReports(
      [homework("quorum", ["Bela Sen_2"]), homework("acceptor", ["Bela Sen_13"])],
      roster,
    );
    expect(Object.keys(rows(joined))).toHaveLength(2);
  });

  it("and each has their own homework, if it was graded with Moodle's worksheet", () => {
    const worksheet = (numbers: readonly number[]): string =>
      `Identifier,Full name,Email address\n${numbers.map((number, nth) => `Participant ${number},Bela Sen,b${nth + 1}@uni.example\n`).join("")}`;
    const reports = [
      withNames(first, readRoster(worksheet([2, 3]), "hw1.csv")),
      withNames(
        homework("acceptor", ["Bela Sen_13", "Bela Sen_12"]),
        readRoster(worksheet([12, 13]), "hw2.csv"),
      ),
    ];
    const joined = mergeReports(reports);
    expect(rows(joined)).toEqual({ "Bela Sen b1@uni.example": all, "Bela Sen b2@uni.example": all });
    const were = joined.grades.map(({ email, handedInAs }) => `${email} ${handedInAs}`);
    expect(were).toEqual([
      "b1@uni.example Bela Sen_2",
      "b1@uni.example Bela Sen_12",
      "b2@uni.example Bela Sen_3",
      "b2@uni.example Bela Sen_13",
    ]);
    const roster = readRoster("Name,Email\nBela Sen,b1@uni.example\nBela Sen,b2@uni.example\n", "class.csv");
    expect(rows(mergeReports(reports, roster))).toEqual(rows(joined));
  });

  it("by the email addresses in Gradescope's export", () => {
    const of = (exercise: string, email: string): ClassReport =>
      homework(exercise, [{ student: "Bela Sen", email }]);
    const joined = mergeReports([of("quorum", "b1@uni.example"), of("acceptor", "b2@uni.example")]);
    expect(Object.keys(rows(joined))).toEqual(["Bela Sen b1@uni.example", "Bela Sen b2@uni.example"]);
  });

  it("in different shards of one class", () => {
    const parts = [homework("quorum", ["Bela Sen_2"]), homework("quorum", ["Bela Sen_3"])];
    expect(Object.keys(rows(mergeReports(parts)))).toEqual(["Bela Sen_2", "Bela Sen_3"]);
  });
});
