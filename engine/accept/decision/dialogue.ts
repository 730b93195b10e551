import { createInterface, type Interface } from "node:readline";
import { CannotRunError } from "@receipts/command-line/context.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { PostGuard } from "../../blocks/shown-files.ts";
import { inRoot } from "../../project.ts";
import { getContentDigest, readContent } from "../../runs/inputs/content.ts";
import { printLine } from "../../terminal.ts";

export type Dialogue = Disposable & {
  /**
   * Prints what `describe` returns, and asks whether to publish it. Throws `CannotRunError` without an answer, or if a
   * post or an input of the `runs` has changed meanwhile, because the answer may then be about the new version.
   */
  readonly confirm: (describe: () => string, runs: readonly Run[]) => Promise<boolean>;
};

/** Reads the author's answers. The terminal's own line editing is enough, and lets Ctrl-C end the command. */
export function openDialogue(listEditedPosts: PostGuard): Dialogue {
  let terminal: Interface | undefined;
  let answers: AsyncIterator<string> | undefined;
  return {
    async confirm(describe, runs) {
      terminal ??= createInterface({ input: process.stdin, terminal: false });
      answers ??= terminal[Symbol.asyncIterator]();
      const names = runs.flatMap((run) => run.materials.flatMap((it) => (it.from ? [] : it.name)));
      const inputs = new Map(names.map((name) => [name, identify(name)]));
      printLine(describe());
      process.stdout.write("Publish all of it? [y/N] ");
      const answer = await answers.next();
      if (answer.done)
        throw new CannotRunError("accept: no answer was given. Nothing was accepted.");
      const changed = [
        ...listEditedPosts(runs),
        ...[...inputs].flatMap(([name, digest]) => (identify(name) === digest ? [] : name)),
      ];
      if (changed.length > 0) throw new CannotRunError(formatChange(changed, runs));
      return /^y(?:es)?$/i.test(answer.value.trim());
    },
    [Symbol.dispose]: () => terminal?.close(),
  };
}

function identify(name: string): string | undefined {
  try {
    return getContentDigest(readContent(inRoot(name)));
  } catch {
    return undefined;
  }
}

function formatChange([name]: readonly string[], runs: readonly Run[]): string {
  const hint = runs.some(({ recorded }) => recorded)
    ? " If the code or the data has changed, add --record."
    : "";
  return `accept: ${name} changed before you answered. Nothing was accepted. Run the command again.${hint}`;
}
