const noNull = "The list of clients never contains null.";

export const equivalent = {
  "expire: lock.holder !== null && clients.includes(lock.holder) → clients.includes(lock.holder)": noNull,
  "expire: lock.holder !== null → true": noNull,
};

export const allowed = { "acquire: 1 → 2": "Tokens need not be consecutive." };
