import { describe, expect, test } from "vitest";
import { evenly } from "../../ledger/command-line.ts";
import { createBrowserServices } from "../../ledger/in-page.ts";
import type { Command } from "../../lib/command-line/command-table.ts";
import { runInMemory } from "../../lib/command-line/run-in-memory.ts";
import { toFlagName } from "../../lib/command-line/usage.ts";
import { shellProgram as yichus } from "../../solver/shell-commands.ts";

describe("no output of a command may be one of its inputs or another output", () => {
  const cases = [yichus, evenly].flatMap((program) =>
    program.commands.flatMap((command) =>
      listClashingCommandLines(command).map(
        (commandLine) => [program.name, commandLine.join(" "), commandLine] as const,
      ),
    ),
  );

  test("more than 30 command lines with conflicting file paths are generated for this test", () => {
    expect(cases.length).toBeGreaterThan(30);
  });

  test.each(cases)("rejects %s %s", async (name, _, args) => {
    const files = ["in/a.bosatsu", "x"].map((file) => ({ name: file, text: "" }));
    const request = { args, files };
    const {
      exitCode,
      stderr,
      files: writtenFiles,
    } = name === "yichus"
      ? await runInMemory(yichus, request, {})
      : await runInMemory(
          evenly,
          request,
          createBrowserServices(async () => undefined),
        );
    expect({ exitCode, written: writtenFiles }).toEqual({ exitCode: 2, written: [] });
    expect(stderr).toContain("cannot be written: it is an input or another output");
  });
});

/**
 * Returns command lines that use one path twice. There is one for each pair of an output file and another file
 * argument.
 */
function listClashingCommandLines<Context extends object>({
  name,
  operands,
  flags,
}: Command<Context>): readonly (readonly string[])[] {
  const files = Object.entries(flags).filter(([, { reads, writes }]) => reads || writes);
  const requiredFlags = Object.entries(flags).flatMap(
    ([key, { isRequired, choices = ["file"] }]) =>
      isRequired ? [`${toFlagName(key)}=${choices[0]}`] : [],
  );
  const operandSpecs = Object.values(operands);
  const sources = operandSpecs.map(({ fileSuffix }) =>
    fileSuffix === undefined ? "in/a.bosatsu" : "in",
  );
  const readsOperand = operandSpecs.some(({ reads }) => reads);
  return files
    .filter(([, { writes }]) => writes)
    .flatMap(([output]) => [
      ...(readsOperand
        ? [[name, ...sources, ...requiredFlags, `${toFlagName(output)}=./in/a.bosatsu`]]
        : []),
      ...files
        .filter(([other]) => other !== output)
        .map(([other]) => [
          name,
          ...sources,
          ...requiredFlags,
          `${toFlagName(output)}=x`,
          `${toFlagName(other)}=./x`,
        ]),
    ]);
}
