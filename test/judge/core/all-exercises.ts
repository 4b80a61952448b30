import { catalogue, loadExercise } from "../../../src/judge/core/index.ts";

/** Every exercise with its cases and its bank, in the order of the course. */
export const exercisesAndProjects = await Promise.all(catalogue.map(({ slug }) => loadExercise(slug)));

/** The projects have known solutions and planted bugs of their own, in test/tools/projects. */
export const projects = exercisesAndProjects.filter(({ isStaged }) => isStaged === true);

export const exercises = exercisesAndProjects.filter(({ isStaged }) => isStaged !== true);
