import { readFileSync } from "node:fs";
import path from "node:path";
import type { CommandRequest } from "@receipts/command-line/run-in-memory.ts";
import { decodeManifest, type Run } from "@receipts/formats/engine/manifest.ts";
import { describe, expect, test } from "vitest";
import { runCommand } from "./run-command.ts";

const read = (file: string): string => readFileSync(file, "utf8");
const { runs } = decodeManifest(read("deploy-manifest.json"));
const solverRuns = runs.filter(
  ({ command: [program], requires }) => program === "yichus" && requires.length === 0,
);

function toRequest({ command, directory, materials }: Run): CommandRequest {
  // A manifest lists a run's inputs under `materials` and its outputs under `products`.
  return {
    args: command.slice(1),
    files: materials.map(({ name }) => ({
      name: path.posix.relative(directory, name),
      text: read(name),
    })),
  };
}

describe("rerunning the solver's runs with the browser's command runner", () => {
  // The conformance run is slow, so only tests/site/audit-page.test.ts repeats it. The browser omits the library's doc comments.
  const quickRuns = solverRuns.filter(({ id }) => !id.startsWith("language/"));

  test("the manifest has at least one solver run that a browser can repeat quickly", () =>
    expect(quickRuns).not.toEqual([]));

  test.each(quickRuns)("reproduces the expected outputs of the run $id", async (run) => {
    const result = await runCommand(toRequest(run), () => undefined);
    expect(result.exitCode).toBe(run.exitCode);
    const outputs = Object.fromEntries(result.files.map(({ name, text }) => [name, text]));
    const accepted = run.products.map(({ name }) => [name, read(`accepted/${run.id}/${name}`)]);
    expect(outputs).toEqual(Object.fromEntries(accepted));
  });
});

const files = [
  { name: "a.bosatsu", text: "package A\nexport x\nx = 1\n" },
  { name: "more/b.bosatsu", text: 'package B\nexport y\ny = (2, "two")\n' },
  { name: "../result.json", text: "{}" },
];
const run = (line: string) => runCommand({ args: line.split(" "), files }, () => undefined);

describe("the in-memory files of a command request behave like a directory on disk", () => {
  test.each([
    ["check .", 0, "2 of 2 packages without errors, 0 errors, 0 lints\n"],
    ["check ./more/ more/../a.bosatsu", 0, "2 of 2 packages without errors, 0 errors, 0 lints\n"],
    ["eval B::y more", 0, '(2, "two")\n'],
    ["eval A a.bosatsu --format json", 0, '"1"\n'],
    ["check c.bosatsu", 2, "c.bosatsu: no such file or directory.\n"],
    ["test .", 2, "No tests found: no package has a value of type Test or ProgTest.\n"],
    ["admit a.bosatsu --batch b.json", 2, "b.json: cannot be read: no such file was provided.\n"],
    ["verify-certificate ../result.json", 2, "not an admission result"],
  ])(
    '"yichus %s" exits with code %i and prints the expected output',
    async (line, status, output) => {
      const { exitCode, stdout, stderr } = await run(line);
      expect({ exitCode, output: `${stdout}${stderr}` }).toEqual({
        exitCode: status,
        output: expect.stringContaining(output),
      });
    },
  );
});

test("accepts --option=value and rejects an unknown option, like the real command line", async () => {
  const [sources, batch] = ["a.bosatsu", "--batch=b.json"];
  expect(await run(`admit ${sources} ${batch}`)).toMatchObject({
    exitCode: 2,
    stderr: "b.json: cannot be read: no such file was provided.\n",
  });
  expect(await run("check --fast")).toMatchObject({ exitCode: 2, files: [] });
});
