export { newMessage } from "./message.ts";
