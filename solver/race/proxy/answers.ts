import type { Answered, Reply, SessionAnswer } from "../run/session.ts";
import { bodyOf, errorFieldsOf, isError, listOf, typeOf, valuesOf } from "./messages.ts";
import { textsOf } from "./values.ts";

/** What the server has reported about a prepared statement. Clients ask only once. */
export type Description = {
  /** The oids of the parameter types. */
  parameters: readonly number[];
  columns: Answered["columns"];
  /** The oids of the column types. */
  types: readonly number[];
};

/** An ErrorResponse. `sqlStateOf` recognizes it by `severity` and `code`. */
export class WireError extends Error {
  override readonly name = "WireError";
  readonly bytes: Buffer;
  readonly severity: string;
  readonly code: string;

  constructor(bytes: Buffer) {
    const fields = errorFieldsOf(bytes);
    super(fields.get("M"));
    this.bytes = bytes;
    this.severity = fields.get("S") ?? "ERROR";
    this.code = fields.get("C") ?? "XX000";
  }
}

export function emptyDescription(): Description {
  return { parameters: [], columns: undefined, types: [] };
}

/** Reads the server's messages for a statement, and adds what they describe to `description`. */
export function replyOf(
  heard: readonly Buffer[],
  description = emptyDescription(),
  formats: readonly number[] = [],
): Reply {
  const answer = resultOf(heard, description, formats);
  const bytes = heard.find(isError);
  if (bytes === undefined) return [answer, { ok: true, result: undefined }];
  const error = new WireError(bytes);
  const constraint = errorFieldsOf(bytes).get("n");
  return [
    { refused: error.code, constraint, message: error.message },
    { ok: false, error },
  ];
}

/** Of several results, the last one counts. */
function resultOf(
  heard: readonly Buffer[],
  description: Description,
  formats: readonly number[],
): SessionAnswer {
  let answer: Answered | undefined;
  let rows: (string | null)[][] = [];
  let isDescribed = false;
  for (const message of heard) {
    const type = typeOf(message);
    if (type === "D") rows.push(textsOf(valuesOf(bodyOf(message)), formats, description.types));
    else if (type === "C" || type === "s") {
      const done = type === "C" ? bodyOf(message).cstring() : "FETCH";
      const columns: Answered["columns"] =
        answer === undefined || isDescribed ? description.columns : undefined;
      [answer, rows, isDescribed] = [{ done, columns, rows }, [], false];
    } else {
      describe(message, description);
      isDescribed ||= type === "T";
    }
  }
  return answer ?? { done: "", columns: undefined, rows: [] };
}

function describe(message: Buffer, description: Description): void {
  const type = typeOf(message);
  const body = bodyOf(message);
  if (type === "t") description.parameters = listOf(body, () => body.uint32());
  if (type !== "T") return;
  const fields = listOf(body, () => {
    const column = { name: body.cstring(), table: body.uint32(), number: body.int16() };
    const oid = body.uint32();
    // The size, the modifier and the format.
    body.bytes(8);
    return { column, oid };
  });
  description.columns = fields.map(({ column }) => column);
  description.types = fields.map(({ oid }) => oid);
}
