import { readFileSync, writeSync } from "node:fs";
import { AdmissionError, type Operation, openAdmitter, type WriteCallback } from "./index.ts";

// A worker for faults.e2e.test.ts. As a process, it prints each verdict as soon as it arrives.

/** Submits the operations in a job file, and reports each verdict as `ID:VERDICT`. */
export async function runJob(job: string, report: (line: string) => void): Promise<void> {
  const { options, operations, hasOutbox } = JSON.parse(readFileSync(job, "utf8"));
  const write: WriteCallback = (admitted, client) =>
    client.query("insert into outbox select unnest($1::text[])", [admitted.map(({ id }) => id)]);
  const admitter = await openAdmitter({
    ...options,
    onNotice: () => undefined,
    write: hasOutbox ? write : undefined,
  });
  const pending: Iterator<Operation> & Iterable<Operation> = operations.values();
  const submit = async (operation: Operation): Promise<string> => {
    try {
      return (await admitter.submit(operation)).verdict;
    } catch (error) {
      if (!(error instanceof AdmissionError) || error.code === "operation") throw error;
      return submit(operation);
    }
  };
  const runCaller = async (): Promise<void> => {
    for (const operation of pending) report(`${operation.id}:${await submit(operation)}`);
  };
  await Promise.all(Array.from({ length: 12 }, runCaller)).finally(admitter.close);
}

if (process.argv[1] === import.meta.filename)
  await runJob(process.argv[2] ?? "", (line) => writeSync(1, `${line}\n`));
