/** Attacks the designs with which learners meet the lessons' challenges. */
export { type DesignCheck, duellingDesigns, durableDesigns, fastDesigns, logDesigns } from "./arenas.ts";
export { checkDesign, type DesignVerdict } from "./check.ts";
