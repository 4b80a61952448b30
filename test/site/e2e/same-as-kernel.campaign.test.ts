import { globSync } from "node:fs";
import { basename, join } from "node:path";
import { compareWithKernel } from "./same-as-kernel.ts";

const lessons = globSync("*.ipynb", { cwd: join(import.meta.dirname, "../../../notebooks") });
compareWithKernel(lessons.map((file) => basename(file, ".ipynb")).toSorted());
