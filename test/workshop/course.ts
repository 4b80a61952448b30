import Fastify from "fastify";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { catalogue } from "../../src/judge/core/index.ts";
import { readNotebook } from "../../src/kernel/ipynb/index.ts";
import type { LessonText } from "../../src/workshop/plan-references.ts";
import { readPlan, type Plan } from "../../src/workshop/plan.ts";
import { Room } from "../../src/workshop/room.ts";
import type { RoomSettings } from "../../src/workshop/room/views.ts";
import { RoomStore, databasePath } from "../../src/workshop/store.ts";
import { addErrorHandlers } from "../../src/lab/server/http.ts";
import { globIn } from "../support/glob.ts";

const notebooks = join(import.meta.dirname, "../../notebooks");

/** The names of the plans that come with the course. */
export const planNames = globIn(notebooks, "plans/*.yaml").map((file) => basename(file, ".yaml"));

/** By default, only the lessons that the built-in plans use. */
export async function lessonsOfCourse(pattern = "0*.ipynb"): Promise<readonly LessonText[]> {
  return Promise.all(
    globIn(notebooks, pattern).map(async (file) => ({
      slug: basename(file, ".ipynb"),
      notebook: await readNotebook(file),
    })),
  );
}

export async function coursePlan(name: string): Promise<Plan> {
  const course = { lessons: await lessonsOfCourse(), exercises: catalogue };
  return readPlan(readFileSync(join(notebooks, `plans/${name}.yaml`), "utf8"), name, course);
}

/** A room without a plan, with the exercise `quorum`. */
const plainRoom: RoomSettings = {
  room: "Monsoon",
  address: () => "",
  plan: null,
  questions: new Map(),
  exercises: new Map([["quorum", ""]]),
};

/** Opens the room of a folder, with a server that has no routes yet. */
export function openRoom(folder: string, plan: Plan | null = null, questions = plainRoom.questions) {
  const store = new RoomStore(databasePath(folder));
  const room = new Room(store, { ...plainRoom, plan, questions });
  const app = Fastify();
  addErrorHandlers(app);
  app.addHook("onClose", async () => room.close());
  return { store, room, app };
}
