import { defaultLanguage } from "@receipts/formats/site/languages.ts";
import type { APIRoute } from "astro";
import { listMarkdownVersions } from "../docs/markdown-versions.ts";
import { createMarkdownUrlResolver, getDocsSidebar } from "../docs/pages.ts";
import { layoutMessages } from "../i18n/en/layout.ts";

/** Lists the Markdown versions of the English documentation, in the format of llmstxt.org. */
export const GET: APIRoute = async () => {
  const descriptions = new Map(
    (await listMarkdownVersions(defaultLanguage)).map(({ path, description }) => [
      path,
      description,
    ]),
  );
  const getMarkdownUrl = createMarkdownUrlResolver(defaultLanguage);
  const sections = getDocsSidebar(defaultLanguage).map(({ title, entries }) => {
    const items = entries.map(({ label, path }) =>
      [`- [${label}](${getMarkdownUrl(path)})`, descriptions.get(path)].filter(Boolean).join(": "),
    );
    return `## ${title}\n\n${items.join("\n")}`;
  });
  const blocks = [
    `# ${layoutMessages[defaultLanguage].siteName}`,
    `> ${descriptions.get("docs")}`,
    ...sections,
  ];
  return new Response(`${blocks.join("\n\n")}\n`);
};
