import { execFileSync, spawnSync } from "node:child_process";
import { globSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { compilerPath, singleCheckerArgs } from "../../scripts/checks/static-checks.ts";
import { inRoot } from "../../scripts/common/paths.ts";
import { getPackage } from "./packed.ts";

const compilerOptions = {
  noEmit: true,
  strict: true,
  module: "nodenext",
  lib: ["es2022"],
  types: ["node"],
  typeRoots: [inRoot("node_modules/@types")],
};

/** Astro's own declarations are not the subject, and import packages that are optional. */
const astroTypes = 'declare module "astro" { interface AstroIntegration { name: string } }';

test.for(["yichus", "evenly", "receipts", "@receipts/astro"] as const)(
  "every declaration file of %s compiles without skipLibCheck",
  async (name) => {
    const cwd = mkdtempSync(path.join(tmpdir(), "declarations-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const { bytes } = await getPackage(name);
    execFileSync("tar", ["-xzf", "-"], { cwd, input: bytes });
    const files = globSync("package/**/*.d.{ts,cts,mts}", { cwd, exclude: ["**/node_modules"] });
    expect(files).not.toEqual([]);
    writeFileSync(path.join(cwd, "astro.d.ts"), astroTypes);
    const config = { compilerOptions, files: [...files, "astro.d.ts"] };
    writeFileSync(path.join(cwd, "tsconfig.json"), JSON.stringify(config));
    const args = [inRoot(compilerPath), ...singleCheckerArgs];
    const { status, stdout } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
    expect({ status, stdout }).toEqual({ status: 0, stdout: "" });
  },
);
