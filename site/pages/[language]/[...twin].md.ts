import { languages } from "@receipts/formats/site/languages.ts";
import type { APIRoute } from "astro";
import { listMarkdownVersions } from "../../docs/markdown-versions.ts";

/**
 * Returns one route for each documentation page. The `twin` parameter is the path of the page that the Markdown file
 * mirrors.
 */
export async function getStaticPaths() {
  const routes = languages.map(async (language) =>
    (await listMarkdownVersions(language)).map(({ path, text }) => ({
      params: { language, twin: path },
      props: { text },
    })),
  );
  return (await Promise.all(routes)).flat();
}

/** Serves the Markdown version of a documentation page. */
export const GET: APIRoute<{ text: string }> = ({ props }) =>
  new Response(props.text, { headers: { "content-type": "text/markdown; charset=utf-8" } });
