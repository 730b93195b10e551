import { appendFileSync, existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { git } from "../git/git.ts";
import { acceptedDirectory, manifestPath } from "../project.ts";

const heading = "# receipts compares files byte for byte, so git must not convert line endings.";
const everyFile = "* -text";
const ownFiles = [`/${manifestPath} -text`, `/${acceptedDirectory}/** -text`];

/**
 * Appends rules to a directory's `.gitattributes` that turn line-ending conversion off, and returns the lines to
 * print. If the repository converts line endings on purpose, the rules cover only the files of receipts.
 */
export function disableLineEndingConversion(directory: string): readonly string[] {
  const file = path.join(directory, ".gitattributes");
  const before = existsSync(file) ? readFileSync(file, "utf8") : "";
  const rules = before.split("\n").map((line) => line.trim().split(/\s+/).join(" "));
  const converts = rules.some(isConversionRule) || hasConvertedFiles(directory);
  const missing = (converts ? ownFiles : [everyFile]).filter((rule) => !rules.includes(rule));
  const lines: string[] = [];
  if (missing.length > 0) {
    const start = before === "" || before.endsWith("\n") ? "" : "\n";
    appendFileSync(file, `${start}${[heading, ...missing].join("\n")}\n`);
    lines.push(`${before === "" ? "created " : "updated "} .gitattributes`);
  }
  if (converts) {
    lines.push(
      "\nGit converts line endings in this repository. Add a rule such as `data/** -text` to .gitattributes\nfor your inputs, or their digests can differ between clones.",
    );
  }
  return lines;
}

function isConversionRule(rule: string): boolean {
  return !rule.startsWith("#") && / (text|crlf|eol)(=| |$)/.test(rule);
}

/** Detects tracked files that a rule elsewhere converts, or that `core.autocrlf` has already converted. */
function hasConvertedFiles(directory: string): boolean {
  try {
    const listing = git("-C", directory, "ls-files", "--eol").toString();
    return /^(i\/lf +w\/crlf|\S+ +\S+ +attr\/text)/m.test(listing);
  } catch {
    // Not a repository yet, or git is not installed.
    return false;
  }
}
