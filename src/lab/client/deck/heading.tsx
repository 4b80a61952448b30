import { Line } from "./words.tsx";

export const Heading = ({ text }: { readonly text: string }) => (
  <h1 class="slide-heading">
    <Line text={text} />
  </h1>
);
