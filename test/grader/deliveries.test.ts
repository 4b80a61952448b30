import { gzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { findSubmissions } from "../../src/grader/intake/class.ts";
import { lastAttempts } from "../../src/grader/intake/read-submission.ts";
import { folderOfTest } from "../support/folders.ts";
import { writeFiles, zip, tar, type Files } from "./fixtures.ts";

const code = "export function acceptorRole() {}\n";
const old = `${code}// An earlier version.\n`;
const slugs = ["acceptor"];

/** Each student with the text that counts, or with what is said instead. */
async function handedIn(files: Files): Promise<{
  readonly students: Readonly<Record<string, string>>;
  readonly leftOut: readonly string[];
}> {
  const folder = await writeFiles(folderOfTest(), files);
  const { submissions, leftOut } = await findSubmissions([folder], { slugs });
  const students: Record<string, string> = {};
  for (const { student, parts } of submissions) {
    const [attempt] = await lastAttempts(parts, slugs);
    const its = attempt!.handedIn;
    students[student] = its.kind === "text" ? its.text : its.kind === "problem" ? its.sentence : its.kind;
  }
  return { students, leftOut: leftOut.map(({ path }) => path) };
}

const pasted = `<p>${code.trim().replace("{", "{<br>&nbsp; return 1 &lt; 2;<br>")}</p>`;
const unpasted = "export function acceptorRole() {\n  return 1 < 2;\n}\n";

const gradescope = `---
submission_101:
  :submitters:
  - :name: Asha Rao
    :email: asha@example.edu
  :created_at: 2026-12-01 10:00:00.000000000 Z
submission_102:
  :submitters:
  - :name: Bela Sen
    :email: bela@example.edu
  - :name: Chitra Das
    :email: chitra@example.edu
`;

describe("findSubmissions assigns each solution to its student", async () => {
  it.each<readonly [string, Files, Readonly<Record<string, string>>]>([
    [
      "Moodle: participants without names, and a group",
      {
        "Participant_12_assignsubmission_file/acceptor.ts": code,
        "Team A_7_assignsubmission_file_acceptor.ts": code,
      },
      { Participant_12: code, "Team A_7": code },
    ],
    [
      "Moodle: programs pasted into the text field, unless there is a file, too",
      {
        "Asha_1_assignsubmission_onlinetext/onlinetext.html": pasted,
        "Bela_2_assignsubmission_onlinetext/onlinetext.html": pasted,
        "Bela_2_assignsubmission_file/acceptor.ts": code,
      },
      { Asha_1: unpasted, Bela_2: code },
    ],
    [
      "Canvas: names with underscores, anonymous ones, texts, and more than nine attempts",
      {
        "o_brien_11_90210_acceptor.ts": code,
        "LATE_anon_x7Y2k_90211_acceptor.ts": code,
        "raoasha_12_text.html": pasted,
        "senbela_13_99_acceptor-9.ts": old,
        "senbela_13_100_acceptor-10.ts": code,
        "senbela_13_101_notes.pdf": "%PDF-1.7",
      },
      { anon_x7Y2k: code, o_brien_11: code, raoasha_12: unpasted, senbela_13: code },
    ],
    [
      "Gradescope: folders with numbers, and groups",
      {
        "export/submission_metadata.yml": gradescope,
        "export/submission_101/acceptor.ts": code,
        "export/submission_102/acceptor.ts": old,
      },
      { "Asha Rao": code, "Bela Sen": old, "Chitra Das": old },
    ],
    [
      "Blackboard: the assignment before the name, and a note for each attempt",
      {
        "HW_1_rao_a_attempt_2026-12-01-10-00-00_acceptor.ts": old,
        "HW_1_rao_a_attempt_2026-12-01-10-00-00.txt": "Name: Asha",
        "HW_1_rao_a_attempt_2026-12-02-10-00-00_acceptor.ts": code,
        "HW_1_sen_b_attempt_2026-12-01-10-00-00_acceptor.ts": code,
      },
      { rao_a: code, sen_b: code },
    ],
    [
      "Brightspace: numbers before the name, and the time behind it",
      {
        "12-34 - Asha Rao - Dec 1, 2026 1000 AM/acceptor.ts": old,
        "12-34 - Asha Rao - Dec 1, 2026 115 PM/acceptor.ts": code,
        "13-34 - Bela Sen - Dec 2, 2026 900 AM - acceptor.ts": code,
      },
      { "Asha Rao": code, "Bela Sen": code },
    ],
    [
      "Brightspace: two students with the same name",
      {
        "12-34 - Asha Rao - Dec 1, 2026 1000 AM/acceptor.ts": old,
        "13-34 - Asha Rao - Dec 1, 2026 1100 AM/acceptor.ts": code,
      },
      { "Asha Rao_12": old, "Asha Rao_13": code },
    ],
    [
      "Teams: a folder for each version",
      {
        "Asha/Homework/Version 2/acceptor.ts": old,
        "Asha/Homework/Version 10/acceptor.ts": code,
        "Bela/Homework/Version 1/acceptor.ts": code,
      },
      { Asha: code, Bela: code },
    ],
    [
      "Google Classroom and Google Forms: names before or after a dash",
      {
        "Asha Rao - acceptor.ts": code,
        "Bela Sen - Copy of acceptor.ts": code,
        "acceptor (1) - Chitra Das.ts": code,
        "acceptor Dev Das.ts": code,
      },
      { "Asha Rao": code, "Bela Sen": code, "Chitra Das": code, "Dev Das": code },
    ],
    [
      "archives with another ending, in archives with folders around",
      {
        "class.zip": await zip({
          "export/hw/Asha.zip": gzipSync(await tar({ "acceptor.ts": code })),
          "export/hw/Bela.rar": await zip({ "acceptor.ts": code }),
        }),
      },
      { Asha: code, Bela: code },
    ],
  ])("%s", async (_, files, students) => {
    expect(await handedIn(files)).toEqual({ students, leftOut: [] });
  });

  it.each<readonly [string, Files]>([
    [
      "copies of Windows in another language",
      { "acceptor – Kopie (2).ts": code, "acceptor – Kopie.ts": old },
    ],
    ["copies with letters", { "acceptor_a.ts": old, "acceptor_b.ts": code }],
    ["copies with versions", { "acceptor_v9.ts": old, "acceptor_v10.ts": code }],
    ["folders with dates", { "2026-12-01/acceptor.ts": old, "2026-12-02/acceptor.ts": code }],
    ["the same file twice", { "a/acceptor.ts": code, "b/acceptor.ts": code }],
    [
      "an archive beside its content",
      { "hw.zip": await zip({ "acceptor.ts": code }), "hw/acceptor.ts": code },
    ],
    ["a damaged file beside a good one", { "acceptor.ts": "", "acceptor (1).ts": code }],
    ["the stub beside the solution", { "acceptor.ts": `// TODO: when?\n${old}`, "acceptor (1).ts": code }],
    ["a folder called like the file", { "acceptor.ts/acceptor.ts": code }],
    ["many folders", { "a/b/c/d/e/f/g/h/acceptor.ts": code }],
    ["a project with folders like those of the course", { "src/acceptor.ts": code, "test/x.ts": "" }],
    ["no ending", { acceptor: code }],
    ["the ending of a download", { "acceptor.ts.download": code }],
    ["zeros at the end", { "acceptor.ts": `${code}\0\0\0` }],
  ])("%s", async (_, files) => {
    const its = Object.entries(files).map(([name, content]) => [`Asha/${name}`, content]);
    const { students } = await handedIn({ ...Object.fromEntries(its), "Bela/acceptor.ts": code });
    expect(students).toEqual({ Asha: code, Bela: code });
  });

  it("decodes names in a macOS zip file as UTF-8 although the flag is not set", async () => {
    const bytes = await zip({ "Zoë/acceptor.ts": code, "Bela/acceptor.ts": code });
    // Bit 11 of the flags, 8 bytes after the signature of an entry in the table of contents.
    for (let at = bytes.indexOf("PK\u0001\u0002"); at >= 0; at = bytes.indexOf("PK\u0001\u0002", at + 1))
      bytes[at + 9]! &= ~0x08;
    expect((await handedIn({ "class.zip": bytes })).students).toEqual({ Zoë: code, Bela: code });
  });

  it("ignores operating system files and lock files", async () => {
    const names = [
      "Desktop.ini",
      "ehthumbs.db",
      "~$notes.docx",
      ".~lock.notes.odt#",
      // Windows does not allow this name.
      ...(process.platform === "win32" ? [] : ["Icon\r"]),
      "$RECYCLE.BIN/x",
    ];
    const left = Object.fromEntries(names.map((name) => [name, "x"]));
    expect(await handedIn({ ...left, "Asha/acceptor.ts": code, "Bela/acceptor.ts": code })).toEqual({
      students: { Asha: code, Bela: code },
      leftOut: [],
    });
  });
});

describe("findSubmissions with emailed files", () => {
  const [asha, bela, nobody] = [`${code}// Asha`, `${code}// Bela`, `${code}// Who?`];
  const template = `// TODO: when?\n${code}`;
  const mails = { "Asha Rao acceptor.ts": asha, "Bela Sen acceptor.ts": bela };
  const both = { "Asha Rao": asha, "Bela Sen": bela };

  it("gives a file without a student's name its own row", async () => {
    const students = { ...both, "acceptor.ts": nobody };
    const leftOut = ["acceptor.ts"];
    expect(await handedIn({ ...mails, "acceptor.ts": nobody })).toEqual({ students, leftOut });
    const archive = await zip({ ...mails, "acceptor.ts": nobody });
    expect(await handedIn({ "mails.zip": archive })).toEqual({ students, leftOut });
    const renamed = { "Asha Rao.ts": asha, "acceptor - Bela Sen.ts": bela, "acceptor.ts": nobody };
    expect(await handedIn(renamed)).toEqual({ students, leftOut });
  });

  it("lists a student who sent a document instead of a program", async () => {
    const { students, leftOut } = await handedIn({
      ...mails,
      "Chitra Das acceptor.docx": "PK",
      "Dev Roy acceptor.eml": "Subject: my acceptor",
      "grades acceptor.csv": "",
      "notes.pdf": "",
    });
    const sentence = expect.stringMatching(/only Chitra Das acceptor\.docx, which is a Word document/);
    expect({ students, leftOut }).toEqual({
      students: {
        ...both,
        "Chitra Das": sentence,
        "Dev Roy": expect.stringMatching(/Dev Roy acceptor\.eml/),
      },
      leftOut: ["grades acceptor.csv", "notes.pdf"],
    });
  });

  it("ignores the exercise's template", async () => {
    expect((await handedIn({ ...mails, "acceptor.ts": template })).students).toEqual(both);
    const one = { "Asha Rao acceptor.ts": asha, "acceptor.ts": template };
    expect((await handedIn(one)).students).toEqual({ "Asha Rao": asha });
    const folder = { "Asha Rao/acceptor.ts": asha, "acceptor.ts": template };
    expect((await handedIn(folder)).students).toEqual({ "Asha Rao": asha });
  });

  it("groups a student's files for different exercises, but not two for the same exercise", async () => {
    const files = { ...mails, "Asha Rao learner.ts": code, "Bela Sen acceptor (1).ts": nobody };
    expect((await handedIn(files)).students).toEqual({ ...both, "Bela Sen (2)": nobody });
  });

  it.each<readonly [string, Files]>([
    ["one name", { "Asha Rao acceptor.ts": asha, "acceptor.ts": nobody }],
    ["numbers", { "acceptor.ts": asha, "acceptor (1).ts": bela, "acceptor (2).ts": nobody }],
    ["versions", { "acceptor.ts": asha, "old acceptor.ts": bela, "my acceptor.ts": nobody }],
    ["a folder", { "acceptor.ts": asha, "Bela/acceptor.ts": bela }],
  ])("assumes a single submission, with a warning, if the files differ only by %s", async (_, files) => {
    const { students, leftOut } = await handedIn(files);
    expect(Object.keys(students)).toEqual(leftOut);
  });
});

it("findSubmissions reports a submission that is in Gradescope's metadata but not in its export", async () => {
  const files = { "submission_metadata.yml": gradescope, "submission_102/acceptor.ts": code };
  expect((await handedIn(files)).leftOut).toEqual(["submission_101"]);
});

describe("findSubmissions with a folder of downloads", () => {
  const moodle = (name: string): Promise<Buffer> =>
    zip({ [`${name}_1_assignsubmission_file/acceptor.ts`]: code });
  const canvas = { "senbela_11_501_acceptor.ts": code, "daschitra_12_502_acceptor.ts": code };
  const github = { "homework-1-dev/acceptor.ts": code, "homework-1-esha/acceptor.ts": old };

  it("reads downloads from several platforms, whether zipped, nested or unpacked", async () => {
    const files = {
      "moodle.zip": await moodle("Asha Rao"),
      "canvas.zip": await zip(canvas),
      "gradescope.zip": await zip({
        "export/submission_metadata.yml": gradescope.replace(/submission_101.*?Z\n/s, ""),
        "export/submission_102/acceptor.ts": code,
      }),
      "github.zip": await zip(github),
    };
    const students = {
      "Asha Rao_1": code,
      "Bela Sen": code,
      "Chitra Das": code,
      daschitra_12: code,
      "homework-1-dev": code,
      "homework-1-esha": old,
      senbela_11: code,
    };
    expect(await handedIn(files)).toEqual({ students, leftOut: [] });
    expect(await handedIn({ "all.zip": await zip(files) })).toEqual({ students, leftOut: [] });
    const unpacked = Object.entries(canvas).map(([name, text]) => [`canvas/${name}`, text]);
    const { "canvas.zip": _, ...others } = files;
    expect((await handedIn({ ...Object.fromEntries(unpacked), ...others })).students).toEqual(students);
  });

  it("distinguishes a class download from a single student's archive", async () => {
    const files = {
      "moodle.zip": await moodle("Asha Rao"),
      "Bela.zip": await zip({ "acceptor.ts": code }),
      "Chitra.zip": await zip({ "old/acceptor.ts": code, "new/acceptor.ts": code }),
    };
    const students = { "Asha Rao_1": code, Bela: code, Chitra: code };
    expect(await handedIn(files)).toEqual({ students, leftOut: [] });
  });

  it("reports an archive that could belong to a class or to one student", async () => {
    const files = { "github.zip": await zip(github), "Bela.zip": await zip({ "acceptor.ts": code }) };
    expect((await handedIn(files)).leftOut).toEqual(["github.zip"]);
    const { "github.zip": named, ...others } = files;
    expect((await handedIn({ ...others, "hw-1-submissions.zip": named })).leftOut).toEqual([]);
  });
});

it.each<readonly [string, string | Uint8Array, RegExp]>([
  [
    "acceptor.docx",
    "PK\u0003\u0004",
    /^There is no acceptor\.ts, only acceptor\.docx, which is a Word document/,
  ],
  ["acceptor.rtf", "{\\rtf1}", /only acceptor\.rtf, which is a rich text document/],
  ["acceptor.ts", "{\\rtf1\\ansi}", /^acceptor\.ts is a rich text document \(RTF\), not a text file/],
  ["acceptor.ts", "PK\u0003\u0004", /^acceptor\.ts is a zip file or an Office document/],
  ["hw.zip", "Rar!\u001A\u0007", /^hw\.zip is a RAR archive, which cannot be opened\. Submit a zip/],
  ["hw.7z", Buffer.from("377abcaf271c", "hex"), /^hw\.7z is a 7z archive/],
  ["hw.zip", "", /^hw\.zip is empty/],
  ["hw.gz", gzipSync(code), /^hw\.gz does not contain a tar file/],
  [
    "hw.ipynb",
    '{"cells": []}',
    /^hw\.ipynb has no cell that declares a solution, and none with the tag exercise:acceptor/,
  ],
  [
    "onlinetext.html",
    "<p>I could not finish.</p>",
    /only onlinetext\.html, which is a web page without a program/,
  ],
])("the grader explains why %s cannot be read as a solution", async (name, content, sentence) => {
  const { students } = await handedIn({ [`Asha/${name}`]: content, "Bela/acceptor.ts": code });
  expect(students).toEqual({ Asha: expect.stringMatching(sentence), Bela: code });
});
