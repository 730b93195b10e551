import { RaceProblem } from "../common/problem.ts";

type SuggestFlags = {
  readonly suggest?: boolean | undefined;
  readonly expect?: string | undefined;
  readonly format: "text" | "json";
};

/** Throws if `--suggest` is combined with a flag that contradicts it. */
export function assertSuggestFlags({ suggest, expect, format }: SuggestFlags): void {
  if (suggest && expect !== undefined)
    throw new RaceProblem(
      "--suggest cannot be combined with --expect, which accepts a known failure. Remove one of them.",
    );
  if (suggest && format === "json")
    throw new RaceProblem(
      "--suggest prints text, and cannot be combined with --format json. Pass --result to save the JSON.",
    );
}
