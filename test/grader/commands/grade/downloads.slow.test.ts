/** A second download of the submissions beside the first. */
import { rm, utimes } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { writeFiles, zip } from "../../fixtures.ts";
import { oneHomework, right, wrong } from "./one-homework.ts";

const inMoodle = "Asha Rao_11_assignsubmission_file/ballots.ts";
const worksheet = (at: string): string =>
  `Identifier,Full name,Last modified (submission)\nParticipant 11,Asha Rao,${at}`;
const [onTime, aDayLate] = [worksheet("2026-10-10 10:00"), worksheet("2026-10-12 10:00")];

describe("in Moodle", () => {
  const first = async () => ({ "hw.zip": await zip({ [inMoodle]: wrong }), "hw.csv": onTime });

  /** Grades the first download, adds the second, and grades again. */
  async function downloadedAgain(name: string) {
    const homework = await oneHomework(await first());
    expect(await homework.grade()).toBe(0);
    await writeFiles(homework.submissions, {
      [`${name}.zip`]: await zip({ [inMoodle]: right }),
      [`${name}.csv`]: aDayLate,
    });
    const code = await homework.grade();
    const deleteFirst = () =>
      Promise.all(["hw.zip", "hw.csv"].map((file) => rm(join(homework.submissions, file))));
    return { ...homework, code, deleteFirst };
  }

  it.each(["hw (1)", "hw(2)", "hw-2"])(
    "the file and the time of %s count, with or without the first",
    async (name) => {
      const { code, grade, points, deleteFirst } = await downloadedAgain(name);
      expect([code, points()[0]]).toEqual([0, 9]);
      await deleteFirst();
      expect([await grade(), points()[0]]).toEqual([0, 9]);
    },
  );

  it.each(["again", "new"])("a download named %s is flagged until the first is deleted", async (name) => {
    const { code, grade, points, deleteFirst } = await downloadedAgain(name);
    expect(code).toBe(5);
    await deleteFirst();
    expect([await grade(), points()[0]]).toEqual([0, 9]);
  });

  it("a later time for the same solution is flagged until it is confirmed, also in the first run", async () => {
    const { grade, said, points, submissions } = await oneHomework({
      ...(await first()),
      "hw.zip": await zip({ [inMoodle]: right }),
      "hw (1).zip": await zip({ [inMoodle]: right }),
      "hw (1).csv": aDayLate,
    });
    expect([await grade(), await grade()]).toEqual([5, 5]);
    expect(said()).toContain("have changed, but their files have not");
    const late = points()[0]!;
    await writeFiles(submissions, { "times.csv": "Name,Handed in\nAsha Rao,2026-10-10 10:00" });
    expect(await grade()).toBe(0);
    expect(points()[0]).toBeGreaterThan(late);
  });

  it("the last of three unpacked downloads counts, even if it is worse", async () => {
    const { grade, read } = await oneHomework({
      [`hw/${inMoodle}`]: right,
      [`hw 2/${inMoodle}`]: right,
      [`hw 3/${inMoodle}`]: wrong,
      "hw.csv": onTime,
    });
    expect(await grade()).toBe(0);
    expect(read("judged.json")).toContain("hasTried");
  });

  it("a numbered download that is older than the plain one is flagged", async () => {
    const { grade, submissions } = await oneHomework({
      [`hw/${inMoodle}`]: right,
      [`hw (1)/${inMoodle}`]: wrong,
      "hw.csv": onTime,
    });
    await utimes(join(submissions, "hw (1)"), new Date(2026, 0), new Date(2026, 0));
    expect(await grade()).toBe(5);
  });
});

describe("in Canvas", () => {
  it("the download with the later upload counts, whatever its name", async () => {
    const { grade, points } = await oneHomework({
      "monday.zip": await zip({ "raoasha_101_7_ballots.ts": wrong }),
      "friday.zip": await zip({ "raoasha_101_9_ballots-1.ts": right }),
    });
    expect([await grade(), points()[0]]).toEqual([0, 10]);
  });

  it("a punctual file of the first download still counts if it is worth more than a late one", async () => {
    const { grade, points } = await oneHomework({
      "submissions.zip": await zip({ "raoasha_101_7_ballots.ts": right }),
      "submissions (1).zip": await zip({ "raoasha_LATE_101_9_ballots-1.ts": right }),
      "times.csv": "Name,Handed in\nAsha Rao,2026-10-12 10:00",
    });
    expect([await grade(), points()[0]]).toEqual([0, 10]);
  });

  it("two files that were uploaded together are flagged, although both downloads have them", async () => {
    const both = await zip({ "raoasha_101_7_ballots.ts": right, "raoasha_101_8_ballots-1.ts": wrong });
    const { grade } = await oneHomework({ "submissions.zip": both, "submissions (1).zip": both });
    expect(await grade()).toBe(5);
  });
});

it("files that are named after students are not duplicated by a second download", async () => {
  const { grade, read } = await oneHomework({
    "hw.zip": await zip({ "Asha Rao - ballots.ts": wrong, "Bela Sen - ballots.ts": right }),
    "hw (1).zip": await zip({ "Asha Rao - ballots.ts": right, "Bela Sen - ballots.ts": right }),
    "times.csv": "Name,Handed in\nAsha Rao,2026-10-10\nBela Sen,2026-10-10",
  });
  expect(await grade()).toBe(0);
  expect(read("judged.json")).not.toMatch(/hasTried|Asha Rao \(2\)/);
});
