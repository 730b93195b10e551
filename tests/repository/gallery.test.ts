import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { inRoot } from "../../scripts/common/paths.ts";

const read = (file: string) => readFileSync(inRoot(file), "utf8");

function listNames(text: string, list: RegExp): string[] {
  return list.exec(text)?.[1]?.match(/\w+/g)?.sort() ?? [];
}

const packageImport = /^import \{([^}]*)\} from "@receipts\/astro\/components";/m;
const exported = listNames(read("integrations/astro/components/index.ts"), /^export \{([^}]*)\}/m);

/** These components list every run, so the gallery links to the page that renders each one. */
const linked = [
  { name: "RunIndex", path: "runs", file: "runs/index.astro" },
  { name: "BuildRecord", path: "build-record", file: "build-record.astro" },
];
const rendered = exported.filter((name) => !linked.some((it) => it.name === name));

describe.each(["en", "ja"])("the %s gallery", (language) => {
  const gallery = read(`content/notes/${language}/gallery.mdx`);

  test("has a rendered example of each component of @receipts/astro", () => {
    const examples = gallery.match(/^```mdx example$.*?^```$/gms) ?? [];
    expect(rendered).not.toEqual([]);
    expect(new Set(examples.join("").match(/(?<=<)[A-Z]\w*/g))).toEqual(new Set(rendered));
  });

  test.for(linked)("links to a page that renders its code for $name", ({ name, path, file }) => {
    const page = read(`site/pages/[language]/${file}`);
    expect(listNames(page, packageImport)).toContain(name);
    expect(page).toContain(`<${name} />`);
    expect(gallery).toContain(`\n<${name} />\n`);
    expect(gallery).toContain(`](../../${path}/)`);
  });
});
