// Used by the course
export {
  checksNothing,
  type Lock,
  type Page,
  type PageRequest,
  sleepingHolder,
  sleepingHolderViews,
} from "../../course/systems/chubby/index.ts";
