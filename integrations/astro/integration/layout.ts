import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { AstroConfig } from "astro";

/** The layout of the generated pages, with the modules of the site's components that it uses, by name. */
export type PageLayout = {
  readonly file: string;
  readonly theme: Readonly<Record<string, string>>;
};

/** How Astro's blog template uses its components. Others with the same names could require other props. */
const blogUsages = {
  BaseHead: /<BaseHead\s+title=\S+\s+description=\S+\s*\/>/,
  Header: /<Header\s*\/>/,
  Footer: /<Footer\s*\/>/,
};

/** Returns the layout that the option names, or else the one in `builtIn` that fits the site. Throws if it is missing. */
export function chooseLayout(
  option: string | undefined,
  { root, srcDir, integrations }: Pick<AstroConfig, "root" | "srcDir" | "integrations">,
  builtIn: URL,
): PageLayout {
  if (option !== undefined) {
    const file = resolve(option, root);
    if (existsSync(file)) return { file, theme: {} };
    throw new Error(
      `receipts({ layout }): ${file} does not exist. Give a path relative to the site's root.`,
    );
  }
  if (integrations.some(({ name }) => name === "@astrojs/starlight")) {
    const theme = { StarlightPage: "@astrojs/starlight/components/StarlightPage.astro" };
    return { file: resolve("starlight.astro", builtIn), theme };
  }
  const theme = findBlogComponents(srcDir);
  return { file: resolve(theme ? "blog.astro" : "plain.astro", builtIn), theme: theme ?? {} };
}

function findBlogComponents(srcDir: URL): PageLayout["theme"] | undefined {
  const files = Object.fromEntries(
    Object.keys(blogUsages).map((name) => [name, resolve(`components/${name}.astro`, srcDir)]),
  );
  const isUsedAsInTemplate = [
    "pages/index.astro",
    "pages/blog/index.astro",
    "layouts/BlogPost.astro",
  ]
    .map((name) => resolve(name, srcDir))
    .filter(existsSync)
    .map((file) => readFileSync(file, "utf8"))
    .some((text) => Object.values(blogUsages).every((usage) => usage.test(text)));
  return isUsedAsInTemplate && Object.values(files).every(existsSync) ? files : undefined;
}

function resolve(name: string, directory: URL): string {
  return fileURLToPath(new URL(name, directory));
}
