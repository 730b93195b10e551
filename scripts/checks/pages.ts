import { spawnSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { complain } from "@receipts/command-line/terminal.ts";
import { sync } from "astro";
import { inRoot } from "../paths.ts";
import { compiler, oneChecker } from "./list.ts";
import { placed, type TypedFile, typedPage } from "./typed-page.ts";

// Checks the types of the site, those inside its `.astro` files too: Astro's own conversion makes each
// one TSX, in a folder that the compiler takes for a second root of the repository, and each
// error of the compiler is reported at its place in the page. Exit status: 0 no errors; 1 some.

process.env["ASTRO_TELEMETRY_DISABLED"] = "1";
// Packages are looked up from a converted file upwards, so that it has to lie inside the repository.
mkdirSync(inRoot("build"), { recursive: true });
const folder = mkdtempSync(inRoot("build", "typed-pages-"));
try {
  const faults = await faultsInTypes();
  for (const fault of faults) complain(fault);
  process.exitCode = faults.length === 0 ? 0 : 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}

async function faultsInTypes(): Promise<readonly string[]> {
  // Writes the types of what `content/` holds.
  await sync({ root: inRoot(), logLevel: "error" });
  const pages = globSync("{site,integrations/astro}/**/*.astro", { cwd: inRoot() }).sort();
  const converted = pages.map((page) => typedPage(page, readFileSync(inRoot(page), "utf8")));
  const files = new Map(
    converted.flatMap((each) => each.files.map((file, index) => [write(file, index), file])),
  );
  writeFileSync(path.join(folder, "tsconfig.json"), JSON.stringify(configuration()));
  const args = [inRoot(compiler), "--project", folder, "--pretty", "false", ...oneChecker];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: inRoot(),
    encoding: "utf8",
    maxBuffer: 2 ** 26,
  });
  if (status === null || stderr !== "") throw new Error(`the compiler did not end: ${stderr}`);
  return [...converted.flatMap(({ faults }) => faults), ...placed(stdout, files)];
}

/** Writes it where an import of the page leads, and returns the path by which the compiler names it. */
function write({ page, code }: TypedFile, index: number): string {
  const file = path.join(folder, index === 0 ? `${page}.tsx` : `${page}.script-${index}.ts`);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, code);
  return path.relative(inRoot(), file);
}

function configuration(): object {
  const astro = inRoot("node_modules", "astro");
  return {
    extends: inRoot("site", "tsconfig.json"),
    compilerOptions: { rootDirs: [inRoot(), folder] },
    include: [
      inRoot(".astro", "types.d.ts"),
      path.join(astro, "env.d.ts"),
      path.join(astro, "astro-jsx.d.ts"),
      inRoot("site", "**", "*"),
      inRoot("integrations", "astro", "**", "*"),
      inRoot("astro.config.mjs"),
      "site/**/*",
      "integrations/astro/**/*",
    ],
    exclude: [],
  };
}
