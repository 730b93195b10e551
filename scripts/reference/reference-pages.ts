import { gunzipSync } from "node:zlib";
import { formatManPage } from "@receipts/command-line/manual.ts";
import { documentSchemas } from "@receipts/formats/documents.ts";
import { renderJsonSchemas } from "@receipts/formats/json/published-schema.ts";
import { unpackTar } from "modern-tar";
import { receipts } from "receipts/command-line.ts";
import { cached, readSources } from "../common/cache.ts";
import type { NpmPackage } from "../pack/npm-package.ts";
import { renderCommandReference } from "./commands.ts";
import { renderFormatReference } from "./formats.ts";

/** A page's name in docs/reference/, and its Markdown. */
type Page = readonly [name: string, text: string];

type Manifest = { readonly exports: Readonly<Record<string, string | { readonly types: string }>> };

/**
 * Returns the generated reference pages as Markdown, by the names that they would have in docs/. Commands and types
 * come from the packages that the site publishes.
 */
export async function generateReferencePages(
  packages: readonly NpmPackage[],
): Promise<Readonly<Record<string, string>>> {
  const packagePagesJson = await cached(
    [
      ...readSources("package-lock.json", "scripts/reference/*.ts"),
      ...packages.map((it) => it.bytes),
    ],
    async () => Buffer.from(JSON.stringify(await generatePackagePages(packages))),
  );
  const { commands, apis }: Record<"commands" | "apis", Page[]> = JSON.parse(
    packagePagesJson.toString(),
  );
  const schemas = renderJsonSchemas(documentSchemas);
  const pages: readonly Page[] = [
    ...commands,
    // The receipts package has no man page, so one is generated here.
    ["receipts", renderCommandReference("receipts", formatManPage(receipts))],
    ...apis,
    ...["yichus", "evenly", "receipts"].map(
      (program): Page => [`${program}-formats`, renderFormatReference(program, schemas)],
    ),
  ];
  return Object.fromEntries(pages.map(([name, text]) => [`docs/reference/${name}.md`, text]));
}

async function generatePackagePages(packages: readonly NpmPackage[]) {
  // Imported lazily, because the module loads the TypeScript compiler, which a build with cached pages does not need.
  const { renderApiReference } = await import("./api.ts");
  const commands: Page[] = [];
  const apis: Page[] = [];
  for (const { name, bytes } of packages) {
    const entries = await unpackTar(gunzipSync(bytes));
    const read = (file: string) => {
      const data = entries.find(({ header }) => header.name === `package/${file}`)?.data;
      return data === undefined ? undefined : Buffer.from(data).toString();
    };
    const manual = read(`man/${name}.1`);
    if (manual !== undefined) commands.push([name, renderCommandReference(name, manual)]);
    const { exports }: Manifest = JSON.parse(read("package.json") ?? "");
    for (const [subpath, target] of Object.entries(exports)) {
      if (typeof target === "string") continue;
      const module = `${name}${subpath.slice(1)}`;
      const declarations = read(target.types.slice("./".length));
      if (declarations === undefined) throw new Error(`${name} lacks ${target.types}`);
      const page = `${module.replace("@", "").replaceAll("/", "-")}-api`;
      apis.push([page, renderApiReference(module, declarations)]);
    }
  }
  return { commands, apis };
}
