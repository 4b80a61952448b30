import model from "./counter.js";

export default { ...model, protocol: { ...model.protocol, step: (count) => count.missing.field } };
