import { existsSync } from "node:fs";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { isWithheld, type Run } from "@receipts/formats/engine/manifest.ts";
import { listRunOutputs } from "../../paths/outputs.ts";
import { formatIgnoreCommands, listHandRunOutputs } from "../../privacy/accept-command.ts";
import { checkOtherReaders } from "../../privacy/newly-private.ts";
import { hasGitFailed, noGitAdvice } from "../../privacy/private-files.ts";
import { inRoot, root } from "../../project.ts";
import { findPlaces } from "../../runs/comparison/output-places.ts";
import type { Decision } from "./decide.ts";

/** Throws `CannotRunError` if saving a decision would leave private content in the results of other runs, or where git commits it. */
export function checkExposure({
  accepted: { before, after, executions },
  choices,
}: Decision): void {
  checkOtherReaders({ before, after: after.runs }, choices, new Set(executions.keys()));
  const saved = after.runs.filter(({ id }) => executions.has(id));
  const known = new Set(listWithheldFiles(before.runs).flatMap((it) => (it.digest ? it.path : [])));
  const expected = listHandRunOutputs(saved).difference(known);
  const files = listWithheldFiles(saved).filter(
    ({ path, publish }) => existsSync(inRoot(path)) || (publish === "name" && expected.has(path)),
  );
  if (files.length === 0) return;
  const places = findPlaces(saved);
  // A private repository may track a withheld file on purpose, once that has been accepted.
  const exposed = files.flatMap(({ path }) => {
    const state = places.get(path)?.state;
    return state === "untracked" || (state === "tracked" && !known.has(path)) ? path : [];
  });
  if (exposed.length === 0) return;
  if (hasGitFailed(exposed, root))
    throw new CannotRunError(`accept: ${noGitAdvice}\nNothing was accepted.`);
  const isPresent = exposed.every((name) => existsSync(inRoot(name)));
  const when = isPresent ? "" : ", once you run its command by hand";
  const deletion = exposed.some((name) => expected.has(name)) ? "" : "delete that copy, or ";
  throw new CannotRunError(
    `accept: git would commit the withheld ${exposed.join(", ")}${when}. If it may be public, name it with --publish. Otherwise ${deletion}run this and accept again: ${formatIgnoreCommands(exposed, expected).join(" && ")}\nNothing was accepted.`,
  );
}

function listWithheldFiles(runs: readonly Run[]) {
  return runs.flatMap(listRunOutputs).filter((it) => it.part === "product" && isWithheld(it));
}
