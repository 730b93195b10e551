import {
  renderCodeBlock,
  renderMarkdownPage,
  toInlineMarkdown,
  toMarkdownBlocks,
} from "./markdown.ts";

/**
 * Renders the command reference of a program from its man page, which lib/command-line/manual.ts generates from the
 * command table. Throws on an unknown roff request, so that nothing is dropped silently.
 */
export function renderCommandReference(program: string, manual: string): string {
  const language = (code: string) => (code.startsWith(`${program} `) ? "sh" : "text");
  const parts = manual.match(/^\.nf\n[\s\S]*?^\.fi$|(?:^\.TP\n.*\n.*\n)+|^.+$/gm) ?? [];
  const blocks = parts.flatMap((part, index): readonly string[] => {
    const [, request, rest = ""] = /^\.(\w+)\s?([\s\S]*)/.exec(part) ?? [];
    switch (request) {
      case undefined:
        // The synopsis repeats the name; the other lines describe the program or a command.
        if (parts[index - 1]?.startsWith(".B ")) return [];
        return [formatSentence(unescapeRoff(part).replace(`${program} - `, ""), program)];
      case "SS": {
        const usage = unescapeRoff(rest);
        return [`## ${usage.replace(/ [<[].*/, "")}`, renderCodeBlock("text", usage)];
      }
      case "TP":
        return [renderOptionTable(part)];
      case "nf":
        return toMarkdownBlocks(unescapeRoff(rest.replace(/\n?\.fi$/, "")), language);
      case "TH":
      case "SH":
      case "B":
      case "PP":
        return [];
      default:
        throw new Error(`The man page of ${program} has the unknown request .${request}`);
    }
  });
  const introduction = `This page lists every command and option of \`${program}\`.`;
  return renderMarkdownPage(`${program} command reference`, [introduction, ...blocks]);
}

function renderOptionTable(items: string): string {
  const rows = [...items.matchAll(/^\.TP\n\.B (.*)\n(.*)/gm)].map(
    ([, name = "", description = ""]) =>
      [`\`${unescapeRoff(name)}\``, toInlineMarkdown(unescapeRoff(description))].map((it) =>
        it.replaceAll("|", "\\|"),
      ),
  );
  const lines = [["Argument or option", "Description"], ["---", "---"], ...rows];
  return lines.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

function formatSentence(text: string, program: string): string {
  const capitalized = text.startsWith(program)
    ? text
    : text.replace(/^./, (it) => it.toUpperCase());
  return toInlineMarkdown(capitalized.replace(/\.*$/, "."));
}

function unescapeRoff(roff: string): string {
  const escapes: Readonly<Record<string, string>> = { "\\e": "\\", "\\-": "-", "\\&": "" };
  return roff.replaceAll(/\\./g, (sequence) => escapes[sequence] ?? sequence);
}
