import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { renderThirdPartyNotice } from "./third-party.ts";

/**
 * Writes fake packages into a temporary node_modules. The argument maps each package directory to its files. Returns
 * the path of one source file in each package.
 */
function installPackages(packages: Record<string, Record<string, string>>): readonly string[] {
  const project = mkdtempSync(path.join(tmpdir(), "third-party-"));
  onTestFinished(() => rmSync(project, { recursive: true }));
  return Object.entries(packages).map(([name, files]) => {
    const directory = path.join(project, "node_modules", name);
    mkdirSync(directory, { recursive: true });
    for (const [file, text] of Object.entries(files))
      writeFileSync(path.join(directory, file), text);
    return path.join(directory, "lib", "index.js");
  });
}

const createLicensedPackage = (name: string, version: string) => ({
  "package.json": JSON.stringify({ name, version, license: "MIT" }),
  LICENSE: `Licence of ${name} ${version}`,
});

test("the third-party notice lists each version of a nested package once, regardless of the input order", () => {
  const inputs = installPackages({
    inner: createLicensedPackage("inner", "2.0.0"),
    "@scope/outer": { ...createLicensedPackage("@scope/outer", "1.0.0"), NOTICE: "Attribution" },
    "@scope/outer/node_modules/inner": createLicensedPackage("inner", "1.0.0"),
    "other/node_modules/inner": createLicensedPackage("inner", "1.0.0"),
  });
  const expected = [
    "@scope/outer 1.0.0\n\nLicence of @scope/outer 1.0.0\n\nAttribution\n",
    "inner 1.0.0\n\nLicence of inner 1.0.0\n",
    "inner 2.0.0\n\nLicence of inner 2.0.0\n",
  ].join("\n");
  expect(renderThirdPartyNotice([...inputs, "solver/index.ts"])).toBe(expected);
  expect(renderThirdPartyNotice(inputs.toReversed())).toBe(expected);
});

test("renderThirdPartyNotice throws on a package without a licence, and names the package", () => {
  const manifest = JSON.stringify({ name: "bare", version: "1.0.0" });
  const inputs = installPackages({ bare: { "package.json": manifest } });
  expect(() => renderThirdPartyNotice(inputs)).toThrow("bare has no licence");
});
