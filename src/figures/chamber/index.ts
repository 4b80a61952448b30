export { chamberFigure } from "./figure.ts";
export { chamberStyle, drawSeats } from "./seats.ts";
