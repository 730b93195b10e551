import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useSharedLedgers } from "../testing/shared-ledgers.testing.ts";
import { createTestShell } from "../testing/shell.ts";

const ledgers = useSharedLedgers();
const page = readFileSync("docs/evenly/import-export.md", "utf8");

/** Removes the random ids, and the byte order mark and carriage returns of CSV, which a terminal does not show. */
const normalize = (text: string) =>
  text.replaceAll(/[\da-f]{8}-[\da-f-]{27}/g, "ID").replaceAll(/[\ufeff\r]/g, "");

test("the manual's examples, run in order, print the output that it shows", async () => {
  const { run } = createTestShell(await ledgers.fresh());
  const steps = [...page.matchAll(/^\$ (.+)\n((?:[^$`\n].*\n)*)/gm)];
  expect(steps.length).toBeGreaterThanOrEqual(10);
  let input = { file: "", csv: "" };
  for (const [, command = "", shown = ""] of steps) {
    if (command.startsWith("cat ")) {
      input = { file: command.slice("cat ".length), csv: shown };
      continue;
    }
    const { out, err } = await run(command.replace("npx --no -- evenly ", ""), input);
    expect(normalize(out + err), command).toBe(normalize(shown));
  }
});
