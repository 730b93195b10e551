import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type Admission, anyAdmissionSchema } from "@receipts/formats/solver/admission.ts";

/** A line of a run's input that contributes to a value in its output. */
export type DerivationStep = {
  /** Relative to the repository root. */
  readonly path: string;
  /** One-based. */
  readonly line: number;
  /**
   * What the line defines: an operation in the batch ("operation"), or an operation type in the specification
   * ("declaration").
   */
  readonly subject: { readonly tag: "operation" | "declaration"; readonly name: string };
};

type InputFile = { readonly path: string; readonly text: string };

/**
 * Returns the input lines that a value in a batch admission result derives from: the operation in the batch, and its
 * declaration in the specification. Returns an empty array for values that depend on the whole batch, and for other
 * kinds of result.
 */
export function findDerivation(
  run: Run,
  document: unknown,
  pointer: string,
  sources: readonly InputFile[],
): readonly DerivationStep[] {
  const parsed = anyAdmissionSchema.safeParse(document);
  if (!parsed.success) return [];
  const operations = findRelatedOperations(parsed.data, pointer);
  const batch = sources.find(({ path }) => path === `${run.directory}/${parsed.data.batch.path}`);
  const operationLines = operations.flatMap(({ id }) =>
    findLine(batch, `"id": "${id}"`, "operation", id),
  );
  const kinds = [...new Set(operations.map(({ operation }) => operation))];
  const declarationLines = kinds.flatMap((kind) =>
    sources.flatMap((source) => findLine(source, `Operation("${kind}"`, "declaration", kind)),
  );
  return [...operationLines, ...declarationLines];
}

function findRelatedOperations(
  admission: Admission,
  pointer: string,
): readonly { readonly id: string; readonly operation: string }[] {
  const [, collectionName, index] = pointer.split("/");
  if (collectionName === "operations" && index !== undefined) {
    const operation = admission.operations[Number(index)];
    return operation === undefined ? [] : [operation];
  }
  if (collectionName !== "keys" || index === undefined) return [];
  const key = admission.keys[Number(index)];
  const ids = new Set([...(key?.debits ?? []), ...(key?.credits ?? [])].map(({ id }) => id));
  return admission.operations.filter(({ id }) => ids.has(id));
}

function findLine(
  source: InputFile | undefined,
  text: string,
  tag: DerivationStep["subject"]["tag"],
  name: string,
): readonly DerivationStep[] {
  const index = source?.text.split("\n").findIndex((line) => line.includes(text)) ?? -1;
  if (source === undefined || index < 0) return [];
  return [{ path: source.path, line: index + 1, subject: { tag, name } }];
}
