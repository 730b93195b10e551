import type { AdmissionProgram } from "../../program/program.ts";
import type { BatchEntry } from "./model.ts";

/** The part of the table and of the specification that a batch depends on. */
export type BatchScope = {
  /** The keys that the operations declare, plus every key of each sum and property that includes one of them. */
  readonly keys: ReadonlySet<string>;
  /** One list of keys for each of those sums and properties. */
  readonly groups: readonly (readonly string[])[];
  /** The program without the sums and properties that the batch cannot change. */
  readonly program: AdmissionProgram;
};

export function computeScope(
  program: AdmissionProgram,
  entries: readonly BatchEntry[],
): BatchScope {
  const keys = new Set<string>();
  for (const { footprint } of entries) for (const key of footprint) keys.add(key);
  const isTouched = (group: readonly string[]): boolean => group.some((key) => keys.has(key));
  const { specification } = program;
  const bounds = specification.bounds.filter(({ sum }) => sum === undefined || isTouched(sum));
  const properties = specification.properties.filter((property) => isTouched(property.keys));
  const groups = [
    ...bounds.flatMap(({ sum }) => (sum === undefined ? [] : [sum])),
    ...properties.map((property) => property.keys),
  ];
  for (const key of groups.flat()) keys.add(key);
  const narrowed = { ...specification, bounds, properties };
  return { keys, groups, program: { ...program, specification: narrowed } };
}
