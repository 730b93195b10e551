import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { copyOfRepository } from "../support/copy-of-repository.ts";

const copy = copyOfRepository("checkout");
afterAll(() => copy.remove());

// npm takes the root's own `bin` before it looks into `node_modules/.bin`.
test.for([
  ["yichus", "solver"],
  ["evenly", "ledger"],
  ["receipts", "engine"],
] as const)("`npx --no -- %s` runs the sources as they are now", ([program, folder]) => {
  const manifest = path.join(copy.folder, folder, "package.json");
  const text = readFileSync(manifest, "utf8");
  writeFileSync(manifest, text.replace(/"version": ".*?"/, '"version": "123.4.5"'));
  const { bin } = JSON.parse(readFileSync(path.join(copy.folder, "package.json"), "utf8"));
  const said = execFileSync(process.execPath, [path.join(copy.folder, bin[program]), "--version"], {
    encoding: "utf8",
  });
  expect(said).toBe("123.4.5\n");

  // npx remembers where the program was when it first ran it.
  const earlier = path.join(copy.folder, "build", "from-git", `${program}.mjs`);
  mkdirSync(path.dirname(earlier), { recursive: true });
  writeFileSync(earlier, "console.log('of an earlier install')");
  const { npm_package_resolved: _, ...env } = process.env;
  execFileSync(process.execPath, [path.join(copy.folder, "scripts", "prepare.mjs")], { env });
  const again = execFileSync(process.execPath, [earlier, "--version"], { encoding: "utf8" });
  expect(again).toBe("123.4.5\n");
});
