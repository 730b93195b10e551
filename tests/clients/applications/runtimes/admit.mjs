import { AsyncLocalStorage } from "node:async_hooks";
import { openAdmitter } from "yichus/postgres";

const user = new AsyncLocalStorage();
const rules = { operations: { top_up: { adds: ["account"], amount: "amount" } } };

const { submit, close } = await user.run("opener", () =>
  openAdmitter({
    sources: [{ path: "rules.json", text: JSON.stringify(rules) }],
    database: process.env.DATABASE_URL,
    table: "accounts",
    keyColumn: "account",
    balanceColumn: "balance",
    idsTable: "applied_ids",
    onNotice() {},
    write: (operations) =>
      process.stdout.write(
        `${operations.map(({ id }) => id).join("+")} as ${user.getStore() ?? "nobody"}\n`,
      ),
  }),
);
const submitAs = (id) =>
  user.run(id, () => submit({ id, operation: "top_up", input: { account: "ann", amount: 1 } }));

await Promise.all([submitAs("a"), submitAs("b")]);
await submitAs("c");
await close();
