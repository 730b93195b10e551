import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { installedPackages, runNode } from "./installed-packages.ts";
import { startPostgres } from "./support.ts";

const installed = installedPackages("evenly");
const server = await startPostgres();
afterAll(server.stop);

/** Runs a program beside the installed package. Its ledger has an expense of 30 EUR, which Ann shares with Bea. */
function runProgram(body: string) {
  const program = `
    import { add, addPeople, balances, migrate, open, orThrow } from "evenly";
    import pg from ${JSON.stringify(import.meta.resolve("pg"))};
    const server = process.argv[1], group = "Flat " + crypto.randomUUID();
    const now = () => ({ at: new Date().toISOString(), seed: crypto.randomUUID() });
    orThrow(await migrate({ server }));
    const ledger = orThrow(await open({ server }));
    orThrow(await addPeople(ledger, { group, members: ["Ann", "Bea"] }, now()));
    orThrow(await add(ledger, { group, title: "Tea", amount: "30 EUR", paid: "Ann" }, now()));
    const client = new pg.Client(server);
    await client.connect();
    ${body}
    await client.end();
    console.log(orThrow(await balances(ledger, { group })).find(({ name }) => name === "Ann").text);
    await ledger.close();`;
  const project = path.resolve(installed.directoryOf("evenly"), "../..");
  return runNode(["--input-type=module", "-e", program, server.url], project);
}

test("an application's trigger on the journals finds the expense and its delivery", () => {
  const { stdout, stderr } = runProgram(`
    await client.query(\`
      create table audit (title text);
      create function audit_journal() returns trigger language plpgsql security definer as $$
      begin
        insert into public.audit
        select title from public.expense_versions join public.deliveries using (event_id) where event_id = new.event_id;
        return null;
      end $$;
      create trigger audit after insert on journals for each row execute function audit_journal()\`);
    orThrow(await add(ledger, { group, title: "Cake", amount: "10 EUR", paid: "Ann" }, now()));
    console.log((await client.query("select title from audit")).rows[0]?.title);
    await client.query("drop function audit_journal cascade");`);
  expect(stdout, stderr).toBe("Cake\n20.00 EUR\n");
});
