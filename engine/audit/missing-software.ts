import { type Software, softwareSchema } from "@receipts/formats/engine/sandboxes.ts";
import { stripColors } from "../results/result-text.ts";
import type { Execution } from "../runs/execution/execution.ts";
import { parseObject, toObjectList } from "./standalone/bytes.ts";
import type { PublishedCopy } from "./standalone/index.ts";
import { executionName } from "./standalone/names.ts";

/** The messages with which common runtimes report missing software. The group is its name. */
const missingMessages: readonly (readonly [keyof Software, RegExp])[] = [
  ["programs", /([\w.+-]+): (?:command )?not found$/],
  ["programs", /^\S*(?:env|make|xargs|sh)\b.*?([\w.+-]+)['’]?: No such file or directory$/],
  ["programs", /No such file or directory: '(?:\/[^']*\/)?([\w.+-]+)'$/],
  ["programs", /spawn(?:Sync)? ([\w.+-]+) ENOENT/],
  ["libraries", /No module named '?(\w+)'?$/],
  ["libraries", /Missing optional dependency '(\w+)'/],
  ["libraries", /Cannot find (?:module|package) '((?:@[^/']+\/)?[^/']+)/],
  ["libraries", /there is no package called ['‘]([\w.]+)/],
  ["libraries", /cannot load such file -- ([\w-]+)/],
  ["libraries", /Can't locate ([\w/]+)\.pm in @INC/],
  ["sharedLibraries", /(lib[\w.+-]+?)\.so[.\d]*: cannot open shared object file/],
];

/** Returns the programs and libraries that the publisher's execution of a run used, if the copy records them. */
export async function readSoftware(copy: PublishedCopy, id: string): Promise<Software | undefined> {
  const bytes = await copy.read(executionName).catch(() => undefined);
  const run = toObjectList(bytes && parseObject(bytes)?.["runs"]).find((each) => each["id"] === id);
  return softwareSchema.safeParse(run?.["software"]).data;
}

/**
 * Returns the recorded program or library that an error output reports as missing, with that line of the output.
 * Software that the failed execution did use is not missing.
 */
export function findMissingSoftware(
  recorded: Software | undefined,
  { stderr, software: used }: Pick<Execution, "stderr" | "software">,
): { readonly name: string; readonly line: string } | undefined {
  const reported = listErrorLines(stderr).flatMap((line) =>
    missingMessages.map(([kind, message]) => ({ kind, line, name: message.exec(line)?.[1] ?? "" })),
  );
  return reported.find(
    ({ kind, name }) => recorded?.[kind].includes(name) && !used?.[kind].includes(name),
  );
}

const errorBytesMax = 2 ** 24;
const errorLinesMax = 100;
const errorColumnsMax = 300;

/** Returns the last lines of an error output, shortened and without control characters. */
export function listErrorLines(stderr: Buffer): readonly string[] {
  return stripColors(stderr.subarray(-errorBytesMax).toString())
    .split("\n")
    .slice(-errorLinesMax)
    .map((line) =>
      line
        .slice(0, errorColumnsMax)
        .replaceAll(/\p{Cc}/gu, " ")
        .trim(),
    )
    .filter((line) => line !== "");
}
