import { existsSync } from "node:fs";
import type { Command } from "@receipts/command-line/command-table.ts";
import { formatHelp } from "@receipts/command-line/help.ts";
import { parseArguments } from "@receipts/command-line/parse-arguments.ts";
import { formatFlag, toRootCommand } from "@receipts/command-line/usage.ts";
import { expect, test } from "vitest";
import { receipts } from "../../engine/command-line.ts";
import { evenlyInShell } from "../../ledger/shell-commands.ts";
import { shellProgram } from "../../solver/shell-commands.ts";

const linesMax = 65;

/** Returns the path to a command, and to each command below it. */
function listPaths(path: readonly Command<never>[]): readonly (readonly Command<never>[])[] {
  return [path, ...(path.at(-1)?.commands ?? []).flatMap((it) => listPaths([...path, it]))];
}

function splitWords(line: string): readonly string[] {
  return [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
}

test.for([shellProgram, evenlyInShell, receipts])(
  "the help of every $name command is short, and has valid examples, every flag, the exit codes and the manual",
  (program) => {
    const paths = listPaths([toRootCommand<never>(program)]);
    expect(paths.length).toBeGreaterThan(10);
    for (const path of paths) {
      const { examples = [], flags } = path.at(-1) ?? expect.fail("The path is empty.");
      const words = path.slice(1).map(({ name }) => name);
      const help = formatHelp(path);
      expect(help.split("\n").length, help).toBeLessThanOrEqual(linesMax);
      expect(examples, help).not.toEqual([]);
      for (const example of examples) {
        const parsed = parseArguments<never>(program, [...words, ...splitWords(example)]);
        expect(parsed, example).not.toHaveProperty("errorText");
      }
      for (const [name, flag] of Object.entries(flags))
        expect(help).toContain(`\n  ${formatFlag(name, flag)}  `);
      expect(help).toMatch(/\nExit codes: .+(\n.+)?\n\n/);
      expect(existsSync(/^Manual: (\S+)/m.exec(help)?.[1] ?? ""), help).toBe(true);
    }
  },
);
