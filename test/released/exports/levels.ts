export { attackRule, beatTheChecker, checkInductive, level } from "paxoslab/levels";
