export const equivalent = {};

export const allowed = {};
