import { existsSync } from "node:fs";
import path from "node:path";
import { toAuditedName } from "../audit/standalone/site.ts";
import { openEmptyRepository } from "../git/repositories.ts";

/** Cloudflare does not upload the files that this one lists. It has the format of `.gitignore`. */
const rulesName = ".assetsignore";

/** Returns the files of a site that its host will not serve, by their audited names. */
export function listUnservedFiles(
  top: string,
  copyPath: string,
  warn: (line: string) => void,
): readonly string[] {
  const rules = path.join(top, rulesName);
  if (!existsSync(rules)) return [];
  const args = ["ls-files", "-z", "--others", "--ignored", `--exclude-from=${rules}`];
  const names = openEmptyRepository(top)(args);
  if (names === undefined) {
    warn(
      `${path.relative(".", rules)}: warning: git could not apply these rules, so an audit of the live site will report the excluded files as missing. Install git, and publish again.`,
    );
  }
  return (names ?? []).map((name) => toAuditedName(name, copyPath)).sort();
}
