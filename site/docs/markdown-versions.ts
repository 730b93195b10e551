import { site } from "astro:config/server";
import { getRunTitle } from "@receipts/formats/engine/manifest.ts";
import type { Language } from "@receipts/formats/site/languages.ts";
import { getNotePath, listNotes, type Note } from "../data/articles.ts";
import { extractExcerpt } from "../data/excerpt.ts";
import { loadFigure } from "../data/figure-view.ts";
import { readRepositoryFile } from "../data/repository.ts";
import { getRun } from "../data/runs.ts";
import { docsMessages } from "../i18n/en/docs.ts";
import { runMessages } from "../i18n/en/run.ts";
import { pageLink, runLink } from "../i18n/links.ts";
import { conceptToMarkdown } from "./concept-to-markdown.ts";
import { getDocsPages, renderDocsPage, toMarkdownVersion } from "./pages.ts";

/** A documentation page as plain Markdown. */
type MarkdownVersion = {
  readonly path: string;
  readonly description: string;
  readonly text: string;
};

/** Returns the Markdown version of every documentation page that exists in the given language. */
export async function listMarkdownVersions(
  language: Language,
): Promise<readonly MarkdownVersion[]> {
  const pagesInLanguage = getDocsPages(language).filter((page) => page.language === language);
  const pages = pagesInLanguage.map(async (page) => ({
    path: page.path,
    description: (await renderDocsPage(page)).description,
    text: toMarkdownVersion(page),
  }));
  const concepts = await listNotes(language, "design");
  return [...(await Promise.all(pages)), ...concepts.map((note) => convertConcept(note, language))];
}

/** Converts a concept page, which is a design note written in MDX, to plain Markdown. */
function convertConcept(note: Note, language: Language): MarkdownVersion {
  const path = getNotePath(note);
  const { title, description, standfirst } = note.data;
  const resolve = (url: string) => new URL(url, new URL(pageLink(language, path), site)).href;
  const body = conceptToMarkdown(note.body ?? "", {
    resolve,
    inlineValues: listInlineValues(note),
    renderingLink: `[${docsMessages[language].rendering}](${resolve("")})`,
    figure: (run, at, isCount) =>
      loadFigure(run, { at, kind: isCount ? "count" : "number" }, language, note.id).text,
    runLink: (id) =>
      `${runMessages[language].receipt}: [${getRunTitle(getRun(id, note.id).run, language)}](${resolve(runLink(language, id))})`,
    excerpt: (file, from, to) => {
      const result = extractExcerpt(readRepositoryFile(file) ?? "", from, to);
      if (!result.ok) throw new Error(`${note.id}.mdx: ${file}: ${result.error}`);
      return result.value.text;
    },
  });
  return { path, description, text: `# ${title}\n\n${standfirst}\n\n${body}\n` };
}

function listInlineValues({ data: { receipt } }: Note): readonly string[] {
  const [id] = receipt?.split(" ") ?? [];
  const stdout = id && readRepositoryFile(`artifacts/${id}/stdout.txt`);
  return stdout?.match(/(?<=^\[\[value \d+\]\]\n+).+/gm) ?? [];
}
