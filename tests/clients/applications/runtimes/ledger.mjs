import { add, addPeople, balances, migrate, open, orThrow } from "evenly";

const location = { server: process.env.DATABASE_URL };
const now = () => ({ at: new Date().toISOString(), seed: crypto.randomUUID() });

orThrow(await migrate(location));
const ledger = orThrow(await open(location));
orThrow(await addPeople(ledger, { group: "Flat", members: ["Ann", "Bea"] }, now()));
orThrow(await add(ledger, { group: "Flat", title: "Tea", amount: "5 EUR", paid: "Ann" }, now()));
const rows = orThrow(await balances(ledger, { group: "Flat" }));
const lines = rows.map(({ name, text }) => `${name} ${text}\n`);
process.stdout.write(lines.toSorted().join(""));
await ledger.close();
