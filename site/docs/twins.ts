import { site } from "astro:config/server";
import { excerptOf } from "../data/excerpt.ts";
import { repositoryText } from "../data/repository.ts";
import { runNamed } from "../data/runs.ts";
import { type Note, notePath, notesIn } from "../data/writing.ts";
import type { Language } from "../i18n/language.ts";
import { pageLink, runLink } from "../i18n/links.ts";
import { runWords } from "../i18n/run-words.ts";
import { conceptMarkdown } from "./concept-twin.ts";
import { docsPages, renderedPage, twinOf } from "./pages.ts";

/** A documentation page as plain Markdown. */
type Twin = { readonly path: string; readonly description: string; readonly text: string };

/** Returns the twin of every documentation page that is written in a language. */
export async function twinsIn(language: Language): Promise<readonly Twin[]> {
  const written = docsPages(language).filter((page) => page.language === language);
  const pages = written.map(async (page) => ({
    path: page.path,
    description: (await renderedPage(page)).description,
    text: twinOf(page),
  }));
  const concepts = await notesIn(language, "design");
  return [...(await Promise.all(pages)), ...concepts.map((note) => conceptTwin(note, language))];
}

function conceptTwin(note: Note, language: Language): Twin {
  const path = notePath(note);
  const { title, description, standfirst } = note.data;
  const resolve = (url: string) => new URL(url, new URL(pageLink(language, path), site)).href;
  const body = conceptMarkdown(note.body ?? "", {
    resolve,
    runLink: (id) =>
      `${runWords[language].receipt}: [${runNamed(id, note.id).run.title[language]}](${resolve(runLink(language, id))})`,
    excerpt: (file, from, to) => {
      const found = excerptOf(repositoryText(file) ?? "", from, to);
      if (!found.ok) throw new Error(`${note.id}.mdx: ${file}: ${found.problem}`);
      return found.excerpt.text;
    },
  });
  return { path, description, text: `# ${title}\n\n${standfirst}\n\n${body}\n` };
}
