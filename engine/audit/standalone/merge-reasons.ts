import type { Problem } from "./report.ts";

type Entry = Pick<Problem, "sentence" | "run">;

/** Merges the entries whose sentences differ only in their run into one, which lists the runs. Keeps the order. */
export function mergeReasons<Item extends Entry>(entries: readonly Item[]): Item[] {
  const groups = new Map<string | Item, [Item, ...Item[]]>();
  for (const entry of entries) {
    const key = entry.run === undefined ? entry : replaceRun(entry, "");
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [entry]);
    else group.push(entry);
  }
  return [...groups.values()].map((group) => {
    const [first] = group;
    if (group.length === 1) return first;
    const reason = replaceRun(first, `each of ${group.length} runs`);
    return { ...first, sentence: `${reason} Runs: ${group.map(({ run }) => run).join(", ")}.` };
  });
}

/** Replaces the first word that is the run's ID. An ID such as `e` also occurs inside other words. */
function replaceRun({ sentence, run }: Entry, replacement: string): string {
  const words = sentence.split(" ");
  const at = words.findIndex((word) => word === run || word === `${run}:`);
  return words
    .map((word, index) => (index === at ? replacement + word.slice(run?.length) : word))
    .join(" ");
}
