import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { Manifest, Run } from "@receipts/formats/engine/manifest.ts";
import { defaultLanguage, languages } from "@receipts/formats/site/languages.ts";
import { sha256 } from "@receipts/formats/text/sync-digest.ts";
import { inRoot } from "../common/paths.ts";
import type { FigureProps } from "./post-run.ts";

/** The files to write, by path relative to the repository root, and the updated manifest. */
export type ScaffoldPlan = {
  readonly files: ReadonlyMap<string, string>;
  readonly manifest: Manifest;
};

/** The languages that have a page template. In other languages, the English page is shown until it is translated. */
const templateLanguages = languages.filter((language) =>
  existsSync(inRoot("scripts", "new", "post", `page.${language}.mdx`)),
);
const sources = ["model.bosatsu", "spec.bosatsu", "handlers.bosatsu"] as const;

/** Returns the paths of a post's pages. */
export function listPostFiles(name: string): readonly string[] {
  return templateLanguages.map((language) => `content/posts/${language}/${name}.mdx`);
}

/** Plans the files of a new post that shows an existing run. `date` looks like `2026-11-30`. */
export async function createPostPlan(
  name: string,
  {
    run,
    date,
    figure,
  }: { readonly run: Run; readonly date: string; readonly figure: FigureProps | undefined },
  manifest: Manifest,
): Promise<ScaffoldPlan> {
  const values = { TITLE: toTitle(name), DATE: date, RUN: run.id };
  const fillFigure = (text: string) =>
    figure === undefined
      ? text.replace(/^.*<Figure \/>.*\n\n/m, "")
      : text.replace(
          "<Figure />",
          () => `<Figure run="${run.id}" product="${figure.product}" at="${figure.at}" />`,
        );
  const pages = await planPages("posts", name, async (language) =>
    fillFigure(await fillTemplate(`post/page.${language}.mdx`, values)),
  );
  return { files: new Map(pages), manifest };
}

/** Plans the files of a new demo: working sources, a batch, a page in each language, and a manifest entry. */
export async function createDemoPlan(
  name: string,
  order: number,
  manifest: Manifest,
): Promise<ScaffoldPlan> {
  const directory = `content/demos/${name}`;
  const values = { TITLE: toTitle(name), NAME: name, ORDER: String(order) };
  const inputs = [...sources, "batch.json"].map(
    async (file) =>
      [
        `${directory}/${file}`,
        (await readTemplate(`demo/${file}`)).replaceAll("Example/", `${toPackageName(name)}/`),
      ] as const,
  );
  const pages = await planPages("notes", name, (language) =>
    fillTemplate(`demo/page.${language}.mdx`, values),
  );
  const titles = templateLanguages.map(
    async (language) =>
      [language, (await fillTemplate(`demo/run-title.${language}.txt`, values)).trim()] as const,
  );
  const title = Object.fromEntries(await Promise.all(titles));
  return {
    files: new Map([...(await Promise.all(inputs)), ...pages]),
    manifest: { ...manifest, runs: [...manifest.runs, createDemoRun(name, directory, title)] },
  };
}

/** Returns the path and text of a page in each language. A translation ends with the digest of its original. */
async function planPages(
  collection: "posts" | "notes",
  name: string,
  fillPage: (language: string) => Promise<string>,
): Promise<readonly (readonly [string, string])[]> {
  const original = await fillPage(defaultLanguage);
  const digest = sha256(original);
  const pages = templateLanguages.map(async (language) => {
    const text =
      language === defaultLanguage
        ? original
        : `${await fillPage(language)}\n{/* original sha256: ${digest} */}\n`;
    return [`content/${collection}/${language}/${name}.mdx`, text] as const;
  });
  return Promise.all(pages);
}

/**
 * Returns the demo's manifest entry, which has no digests until its result is accepted. `materials` lists the inputs,
 * `products` the output files and `byproducts` the captured streams.
 */
function createDemoRun(name: string, directory: string, title: Run["title"]): Run {
  return {
    id: `${name}/sample`,
    title,
    directory,
    command: [
      "yichus",
      "admit",
      ...sources,
      ...["--batch", "batch.json", "--result", "admission.json"],
    ],
    exitCode: 0,
    materials: [...sources, "batch.json"].map((file) => ({ name: `${directory}/${file}` })),
    products: [
      { name: "admission.json", mediaType: "application/json", schema: "yichus.admission/1" },
    ],
    byproducts: [{ name: "stdout" }, { name: "stderr" }],
    requires: [],
    pages: [],
    browser: { worker: "solver" },
  };
}

async function fillTemplate(
  file: string,
  values: Readonly<Record<string, string>>,
): Promise<string> {
  return Object.entries(values).reduce(
    (text, [placeholder, value]) => text.replaceAll(new RegExp(`\\b${placeholder}\\b`, "g"), value),
    await readTemplate(file),
  );
}

function readTemplate(file: string): Promise<string> {
  return readFile(inRoot("scripts", "new", file), "utf8");
}

/** Turns `fruit-shelf` into `Fruit shelf`. */
function toTitle(name: string): string {
  return `${name.slice(0, 1).toUpperCase()}${name.slice(1).replaceAll("-", " ")}`;
}

/** Turns `fruit-shelf` into the Bosatsu package name `FruitShelf`. */
function toPackageName(name: string): string {
  return name
    .split("-")
    .map((part) => `${part.slice(0, 1).toUpperCase()}${part.slice(1)}`)
    .join("");
}
