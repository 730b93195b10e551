import { describe, expect, test } from "vitest";
import { evenly } from "../../ledger/command-line.ts";
import { inPage } from "../../ledger/in-page.ts";
import { runOverFiles } from "../../lib/command-line/run-over-files.ts";
import type { Command } from "../../lib/command-line/table.ts";
import { flagName } from "../../lib/command-line/words.ts";
import { yichusInShell as yichus } from "../../solver/shell-commands.ts";

describe("no output of a command may be one of its inputs or another output", () => {
  const rows = [yichus, evenly].flatMap((program) =>
    program.commands.flatMap((command) =>
      clashes(command).map((words) => [program.name, words.join(" "), words] as const),
    ),
  );

  test("there are commands with several of both", () => {
    expect(rows.length).toBeGreaterThan(30);
  });

  test.each(rows)("%s %s", async (name, _, args) => {
    const files = ["in/a.bosatsu", "x"].map((file) => ({ name: file, text: "" }));
    const request = { args, files };
    const {
      exitCode,
      stderr,
      files: written,
    } = name === "yichus"
      ? await runOverFiles(yichus, request, {})
      : await runOverFiles(
          evenly,
          request,
          inPage(async () => undefined),
        );
    expect({ exitCode, written }).toEqual({ exitCode: 2, written: [] });
    expect(stderr).toContain("cannot be written: it is an input or another output");
  });
});

/** Command lines that name one file twice, once for each pair of an output and another file. */
function clashes<More extends object>({
  name,
  operands,
  flags,
}: Command<More>): readonly (readonly string[])[] {
  const files = Object.entries(flags).filter(([, { reads, writes }]) => reads || writes);
  const base = Object.entries(flags).flatMap(([key, { isRequired, choices = ["file"] }]) =>
    isRequired ? [`${flagName(key)}=${choices[0]}`] : [],
  );
  const described = Object.values(operands);
  const sources = described.map(({ ending }) => (ending === undefined ? "in/a.bosatsu" : "in"));
  const isReading = described.some(({ reads }) => reads);
  return files
    .filter(([, { writes }]) => writes)
    .flatMap(([output]) => [
      ...(isReading ? [[name, ...sources, ...base, `${flagName(output)}=./in/a.bosatsu`]] : []),
      ...files
        .filter(([other]) => other !== output)
        .map(([other]) => [
          name,
          ...sources,
          ...base,
          `${flagName(output)}=x`,
          `${flagName(other)}=./x`,
        ]),
    ]);
}
