import { spawnSync } from "node:child_process";
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { printError } from "@receipts/command-line/terminal.ts";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { sync } from "astro";
import { inRoot } from "../common/paths.ts";
import { type ConvertedFile, convertPage, mapDiagnosticsToPages } from "./convert-page.ts";
import { compilerPath, singleCheckerArgs } from "./static-checks.ts";

// Type-checks the site, including its `.astro` files. Astro's converter turns each one into TSX, in a directory that
// the compiler treats as a second root of the repository. Each compiler error is mapped back to its position in the
// page. Exit codes: 0 no errors; 1 errors.
// `astro check` finds the same errors, but takes twice the CPU time and needs about 90 more packages.

process.env["ASTRO_TELEMETRY_DISABLED"] = "1";
// Packages are resolved upwards from a converted file, so it must be inside the repository.
mkdirSync(inRoot("build"), { recursive: true });
const directory = createTemporaryDirectory(inRoot("build", "typed-pages-"));
try {
  const errors = await findTypeErrors();
  for (const error of errors) printError(error);
  process.exitCode = errors.length === 0 ? 0 : 1;
} finally {
  rmSync(directory, { recursive: true, force: true });
}

async function findTypeErrors(): Promise<readonly string[]> {
  // Generates the types of the collections in `content/`.
  await sync({ root: inRoot(), logLevel: "error" });
  const pages = globSync("{site,integrations/astro}/**/*.astro", { cwd: inRoot() }).sort();
  const converted = pages.map((page) => convertPage(page, readFileSync(inRoot(page), "utf8")));
  const files = new Map(
    converted.flatMap((each) =>
      each.files.map((file, index) => [writeConvertedFile(file, index), file]),
    ),
  );
  writeFileSync(path.join(directory, "tsconfig.json"), JSON.stringify(createTsconfig()));
  const args = [
    inRoot(compilerPath),
    "--project",
    directory,
    "--pretty",
    "false",
    ...singleCheckerArgs,
  ];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: inRoot(),
    encoding: "utf8",
    maxBuffer: 2 ** 26,
  });
  if (status === null || stderr !== "") throw new Error(`the compiler did not end: ${stderr}`);
  return [...converted.flatMap(({ errors }) => errors), ...mapDiagnosticsToPages(stdout, files)];
}

/**
 * Writes a converted file at the path that imports of the page resolve to. Returns the path that the compiler reports
 * for it.
 */
function writeConvertedFile({ page, code }: ConvertedFile, index: number): string {
  const file = path.join(directory, index === 0 ? `${page}.tsx` : `${page}.script-${index}.ts`);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, code);
  return path.relative(inRoot(), file);
}

function createTsconfig(): object {
  const astro = inRoot("node_modules", "astro");
  return {
    extends: inRoot("site", "tsconfig.json"),
    compilerOptions: { rootDirs: [inRoot(), directory] },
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
