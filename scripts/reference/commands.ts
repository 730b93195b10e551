import { blocksOf, codeBlock, inline, pageOf } from "./markdown.ts";

/**
 * Returns the command reference of a program from its man page, which lib/command-line/manual.ts writes from the
 * command table. Throws on a request that it does not know, so that nothing is dropped silently.
 */
export function commandReference(program: string, manual: string): string {
  const language = (code: string) => (code.startsWith(`${program} `) ? "sh" : "text");
  const parts = manual.match(/^\.nf\n[\s\S]*?^\.fi$|(?:^\.TP\n.*\n.*\n)+|^.+$/gm) ?? [];
  const blocks = parts.flatMap((part, at): readonly string[] => {
    const [, request, rest = ""] = /^\.(\w+)\s?([\s\S]*)/.exec(part) ?? [];
    switch (request) {
      case undefined:
        // The synopsis repeats the name; the other lines describe the program or a command.
        if (parts[at - 1]?.startsWith(".B ")) return [];
        return [sentence(unescaped(part).replace(`${program} - `, ""), program)];
      case "SS": {
        const usage = unescaped(rest);
        return [`## ${usage.replace(/ [<[].*/, "")}`, codeBlock("text", usage)];
      }
      case "TP":
        return [optionTable(part)];
      case "nf":
        return blocksOf(unescaped(rest.replace(/\n?\.fi$/, "")), language);
      case "TH":
      case "SH":
      case "B":
      case "PP":
        return [];
      default:
        throw new Error(`The man page of ${program} has the unknown request .${request}`);
    }
  });
  const opening = `This page lists every command and option of \`${program}\`.`;
  return pageOf(`${program} command reference`, [opening, ...blocks]);
}

function optionTable(items: string): string {
  const rows = [...items.matchAll(/^\.TP\n\.B (.*)\n(.*)/gm)].map(([, name = "", about = ""]) =>
    [`\`${unescaped(name)}\``, inline(unescaped(about))].map((it) => it.replaceAll("|", "\\|")),
  );
  const lines = [["Argument or option", "Description"], ["---", "---"], ...rows];
  return lines.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

function sentence(text: string, program: string): string {
  const capitalized = text.startsWith(program)
    ? text
    : text.replace(/^./, (it) => it.toUpperCase());
  return inline(capitalized.replace(/\.*$/, "."));
}

function unescaped(roff: string): string {
  const escapes: Readonly<Record<string, string>> = { "\\e": "\\", "\\-": "-", "\\&": "" };
  return roff.replaceAll(/\\./g, (sequence) => escapes[sequence] ?? sequence);
}
