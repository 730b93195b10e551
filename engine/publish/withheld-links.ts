import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";
import { formatPath } from "../ownership/owned-directory.ts";
import { listRunOutputs } from "../paths/outputs.ts";
import { formatPublishCommand } from "../privacy/accept-command.ts";
import type { WithheldFiles } from "../privacy/withheld-files.ts";
import { UnusableFileError } from "../unusable-file.ts";

const htmlLink = /<[a-z][^<>]*?\s(?:src|href|data)=["']?([^"'\s<>?#]+)/gi;

const markdownLink = /\]\(<?([^\s<>()?#]+)/g;

/**
 * Throws `UnusableFileError` if a page in `top` links to a withheld output that the site lacks. A site generator may
 * move files, so only their names are compared. `published` are the files that are about to be added.
 */
export function checkWithheldLinks(
  top: string,
  { runs, outputs }: WithheldFiles,
  published: readonly string[],
): void {
  const withheld = runs.flatMap((run) =>
    listRunOutputs(run)
      .filter(({ part, file }) => part === "product" && outputs.get(run.id)?.has(file))
      .map((output) => [path.posix.basename(output.path), { run, output }] as const),
  );
  if (withheld.length === 0 || !existsSync(top)) return;
  const files = readdirSync(top, { recursive: true, encoding: "utf8" }).sort();
  const missing = new Map(withheld);
  for (const name of [...files, ...published]) missing.delete(path.basename(name));
  // An earlier copy of a run's inputs and outputs has no pages of the site.
  const pages = files.filter((name) => !/(?:^|\/)(?:artifacts|sources)\//.test(name));
  for (const page of pages) {
    const [found] = listLinkedNames(path.join(top, page)).flatMap((it) => missing.get(it) ?? []);
    if (found === undefined) continue;
    throw new UnusableFileError(
      `${formatPath(top, page)}: it links to the withheld ${found.output.path}, which the site lacks. Nothing was published. If the link leads to another site, write its full URL. Otherwise, remove it, or publish the output and build the site again: ${formatPublishCommand(found.run, [found.output])}`,
    );
  }
}

/** Returns the names of the site's own files to which an HTML or Markdown page links. */
function listLinkedNames(file: string): readonly string[] {
  const isMarkdown = file.endsWith(".md");
  if (!isMarkdown && !/\.html?$/.test(file)) return [];
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return [];
  const source = readFileSync(file, "utf8").replaceAll(/<!--.*?-->/gs, "");
  const text = isMarkdown ? source.replaceAll(/(`+)[^`].*?\1/gs, "") : source;
  return [...text.matchAll(htmlLink), ...(isMarkdown ? text.matchAll(markdownLink) : [])]
    .map(([, target = ""]) => target)
    .filter((target) => !/^(?:[a-z][\w+.-]*:|\/\/)/i.test(target))
    .map((target) => path.posix.basename(target).replaceAll("%20", " "));
}
