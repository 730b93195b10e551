import type { APIRoute } from "astro";
import { docsSidebar, twinUrls } from "../docs/pages.ts";
import { twinsIn } from "../docs/twins.ts";
import { frameWords } from "../i18n/frame-words.ts";

/** Lists the Markdown twins of the English documentation, in the format of llmstxt.org. */
export const GET: APIRoute = async () => {
  const about = new Map((await twinsIn("en")).map(({ path, description }) => [path, description]));
  const twinUrl = twinUrls("en");
  const sections = docsSidebar("en").map(({ title, entries }) => {
    const items = entries.map(({ label, path }) =>
      [`- [${label}](${twinUrl(path)})`, about.get(path)].filter(Boolean).join(": "),
    );
    return `## ${title}\n\n${items.join("\n")}`;
  });
  const blocks = [`# ${frameWords.en.siteName}`, `> ${about.get("docs")}`, ...sections];
  return new Response(`${blocks.join("\n\n")}\n`);
};
