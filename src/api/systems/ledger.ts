// Used by the course
export {
  coordinatorCrash,
  coordinatorCrashView,
  phoneCall,
  timestampBars,
} from "../../course/systems/ledger/index.ts";
