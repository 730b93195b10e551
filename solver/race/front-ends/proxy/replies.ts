import type { QueryResponse, StatementReply, SuccessResponse } from "../../database/session.ts";
import {
  createBodyReader,
  getMessageType,
  isError,
  parseErrorFields,
  readList,
  readValues,
} from "./messages.ts";
import { decodeValues } from "./values.ts";

/**
 * What the server has reported about a prepared statement. It is stored because clients describe a statement only
 * once.
 */
export type StatementDescription = {
  /** The oids of the parameter types. */
  parameters: readonly number[];
  columns: SuccessResponse["columns"];
  /** The oids of the column types. */
  types: readonly number[];
};

/** An ErrorResponse. `getSqlState` recognizes it by `severity` and `code`. */
export class WireError extends Error {
  override readonly name = "WireError";
  readonly bytes: Buffer;
  readonly severity: string;
  readonly code: string;

  constructor(bytes: Buffer) {
    const fields = parseErrorFields(bytes);
    super(fields.get("M"));
    this.bytes = bytes;
    this.severity = fields.get("S") ?? "ERROR";
    this.code = fields.get("C") ?? "XX000";
  }
}

export function createEmptyDescription(): StatementDescription {
  return { parameters: [], columns: undefined, types: [] };
}

/** Reads the server's messages for a statement, and adds what they describe to `description`. */
export function parseReply(
  serverMessages: readonly Buffer[],
  description = createEmptyDescription(),
  formats: readonly number[] = [],
): StatementReply {
  const response = parseResult(serverMessages, description, formats);
  const bytes = serverMessages.find(isError);
  if (bytes === undefined) return [response, { ok: true, value: undefined }];
  const error = new WireError(bytes);
  const constraint = parseErrorFields(bytes).get("n");
  return [
    { refused: error.code, constraint, message: error.message },
    { ok: false, error },
  ];
}

/** Parses the result of a statement. If there are several results, the last one is used. */
function parseResult(
  serverMessages: readonly Buffer[],
  description: StatementDescription,
  formats: readonly number[],
): QueryResponse {
  let response: SuccessResponse | undefined;
  let rows: (string | null)[][] = [];
  let isDescribed = false;
  for (const message of serverMessages) {
    const type = getMessageType(message);
    if (type === "D")
      rows.push(decodeValues(readValues(createBodyReader(message)), formats, description.types));
    else if (type === "C" || type === "s") {
      const commandTag = type === "C" ? createBodyReader(message).cstring() : "FETCH";
      const columns: SuccessResponse["columns"] =
        response === undefined || isDescribed ? description.columns : undefined;
      [response, rows, isDescribed] = [{ done: commandTag, columns, rows }, [], false];
    } else {
      updateDescription(message, description);
      isDescribed ||= type === "T";
    }
  }
  return response ?? { done: "", columns: undefined, rows: [] };
}

function updateDescription(message: Buffer, description: StatementDescription): void {
  const type = getMessageType(message);
  const body = createBodyReader(message);
  if (type === "t") description.parameters = readList(body, () => body.uint32());
  if (type !== "T") return;
  const fields = readList(body, () => {
    const column = { name: body.cstring(), table: body.uint32(), number: body.int16() };
    const oid = body.uint32();
    // Skip the type size, the type modifier and the format code.
    body.bytes(8);
    return { column, oid };
  });
  description.columns = fields.map(({ column }) => column);
  description.types = fields.map(({ oid }) => oid);
}
