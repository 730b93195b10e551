import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, expect, test } from "vitest";
import { nightly } from "../support/nightly.ts";
import { copyRepository } from "../support/repository-copy.ts";

const copy = copyRepository("checkout");
afterAll(() => copy.remove());

// npm prefers the root package's own `bin` to `node_modules/.bin`.
test.for([...nightly(["yichus", "solver"], ["evenly", "ledger"]), ["receipts", "engine"]] as const)(
  "in a checkout, `npx --no -- %s` runs the current sources",
  ([program, workspace]) => {
    const manifest = path.join(copy.directory, workspace, "package.json");
    const text = readFileSync(manifest, "utf8");
    writeFileSync(manifest, text.replace(/"version": ".*?"/, '"version": "123.4.5"'));
    const { bin } = JSON.parse(readFileSync(path.join(copy.directory, "package.json"), "utf8"));
    const output = execFileSync(
      process.execPath,
      [path.join(copy.directory, bin[program]), "--version"],
      {
        encoding: "utf8",
      },
    );
    expect(output).toBe("123.4.5\n");

    // npx remembers the path that a program had on first use, which may be the bundle of an earlier install.
    const staleBundle = path.join(copy.directory, "build", "from-git", `${program}.mjs`);
    mkdirSync(path.dirname(staleBundle), { recursive: true });
    writeFileSync(staleBundle, "console.log('of an earlier install')");
    const { npm_package_resolved: _, ...env } = process.env;
    execFileSync(process.execPath, [path.join(copy.directory, "scripts", "prepare.mjs")], { env });
    const secondOutput = execFileSync(process.execPath, [staleBundle, "--version"], {
      encoding: "utf8",
    });
    expect(secondOutput).toBe("123.4.5\n");
  },
);
