import { existsSync } from "node:fs";
import { runReceipts } from "../../command-line.testing.ts";
import { commit, git, newRepository, readAllBelow } from "../../git/repository.testing.ts";
import { inRoot, root } from "../../project.ts";
import { read, shareProject } from "../../runs/discovery/project.testing.ts";
import { receipts } from "../pipeline.testing.ts";

export const row = "Annika,94663\n";

/** Creates a project that ignores `pay.csv` and `rows.txt`, with the published `count.txt`, which `count.sh` writes. */
export const newPayroll = shareProject(async () => {
  newRepository({
    ".gitignore": "pay.csv\n/rows.txt\n",
    "pay.csv": row,
    "count.sh": "wc -l <pay.csv >count.txt",
  });
  await receipts("add count --publish count.sh -- sh count.sh");
  await receipts("accept --publish count.txt");
  commit();
});

/** Returns whether a text is in a file that git would commit, or that `publish` writes. */
export async function isPublic(text: string, ...flags: readonly string[]): Promise<boolean> {
  const names = git("ls-files", "--cached", "--others", "--exclude-standard").trim().split("\n");
  await runReceipts(root, ["publish", "../site", ...flags]);
  const site = existsSync(inRoot("../site")) ? readAllBelow(inRoot("../site")) : "";
  const committed = names.filter((name) => existsSync(inRoot(name))).map((name) => read(name));
  return [site, ...committed].some((content) => content.includes(text.trim()));
}
