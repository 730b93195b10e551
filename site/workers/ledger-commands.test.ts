import { readFileSync } from "node:fs";
import path from "node:path";
import { decodeManifest } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { includesNightly } from "../../tests/support/nightly.ts";
import { runLedgerCommand } from "./ledger-commands.ts";

const read = (file: string): string => readFileSync(file, "utf8");
const ledgerRuns = decodeManifest(read("deploy-manifest.json")).runs.filter(
  ({ command: [program], requires }) => program === "evenly" && requires.length === 0,
);

/** A loader that loads nothing, because in Node the database engine finds its own files. */
const loadNoFiles = async () => undefined;

/** One sample run for each command. Starting a database is slow, and the build already executes every run as a process. */
const sampleRuns = [...new Map(ledgerRuns.map((run) => [run.command[1], run])).values()];

test("every ledger run that needs no server is marked as repeatable in a browser", () => {
  expect(ledgerRuns.filter(({ browser }) => browser?.worker !== "ledger")).toEqual([]);
});

test.each(includesNightly ? sampleRuns : sampleRuns.slice(0, 1))(
  "the browser's command runner reproduces the expected outputs of the ledger run $id",
  async (run) => {
    // A manifest lists a run's inputs under `materials` and its outputs under `products`.
    const files = run.materials.map(({ name }) => ({
      name: path.posix.relative(run.directory, name),
      text: read(name),
    }));
    const stages: string[] = [];
    const result = await runLedgerCommand(
      { args: run.command.slice(1), files },
      loadNoFiles,
      (name) => stages.push(name),
    );
    expect({ exitCode: result.exitCode, stderr: result.stderr }).toEqual({
      exitCode: run.exitCode,
      stderr: "",
    });
    const outputs = Object.fromEntries(result.files.map(({ name, text }) => [name, text]));
    const accepted = run.products.map(({ name }) => [name, read(`accepted/${run.id}/${name}`)]);
    expect(outputs).toEqual(Object.fromEntries(accepted));
    expect(stages.length).toBeGreaterThan(0);
  },
);

test("exits with code 2 for a missing file, an unknown command or an unsupported option", async () => {
  const run = (line: string) =>
    runLedgerCommand({ args: line.split(" "), files: [] }, loadNoFiles, () => undefined);
  expect(await run("verify-ledger --events none.json")).toMatchObject({
    exitCode: 2,
    stderr: "evenly: cannot read none.json: no such file was provided\n",
    files: [],
  });
  for (const [line, message] of [
    ["execute-schedules", 'unknown command "execute-schedules"'],
    ["verify-ledger --database=x", "--database and --data are not available in the browser"],
    ["verify-ledger --fast", "unknown option --fast"],
  ] as const) {
    expect(await run(line)).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining(message),
    });
  }
});
