// Used by the course
export {
  coordinatorCrash,
  coordinatorCrashView,
  phoneCall,
  timestampBars,
} from "../../course/systems/ledger/index.ts";

export * from "../compat/systems/ledger.ts";
