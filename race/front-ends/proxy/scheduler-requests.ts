import { serialize } from "pg-protocol";
import { probeSql } from "../../database/locks.ts";
import { splitStatements } from "../../sql/script.ts";
import { createBodyReader, getMessageType } from "./messages.ts";

const objectName = "yichus";

/**
 * The query that reads a session's locks (the probe) follows nearly every statement, so it stays prepared under this
 * name.
 */
const probeName = "yichus_probe";

const closePortal = serialize.close({ type: "P", name: objectName });

const preparedProbeRequest = encodeRequest(encodeExecute(probeName));

const requestCache = new Map([[probeSql, encodeRequest(encodeStatement(probeName, probeSql))]]);
const requestsMax = 100;

/**
 * Creates the encoder of the scheduler's own SQL for one connection. It uses a named statement and portal, because a
 * simple Query would destroy the client's unnamed ones.
 */
export function createSchedulerRequests() {
  let isProbePrepared = false;
  return {
    encode: (text: string): Buffer => {
      if (text === probeSql && isProbePrepared) return preparedProbeRequest;
      isProbePrepared ||= text === probeSql;
      const request =
        requestCache.get(text) ??
        encodeRequest(splitStatements(text).flatMap((part) => encodeStatement(objectName, part)));
      if (requestCache.size < requestsMax) requestCache.set(text, request);
      return request;
    },
    /** To be called with each message from the server. */
    onServerMessage: (message: Buffer): void => {
      const type = getMessageType(message);
      const tag = type === "C" ? createBodyReader(message).cstring() : "";
      if (type === "E" || /^(?:DEALLOCATE|DISCARD)/.test(tag)) isProbePrepared = false;
    },
  };
}

/** Encodes the preparation and the execution of a statement. */
function encodeStatement(name: string, text: string): readonly Buffer[] {
  return [
    serialize.close({ type: "S", name }),
    serialize.parse({ name, text }),
    ...encodeExecute(name),
  ];
}

/** Encodes the execution of a prepared statement. Closes the portal first, since an error may have left it open. */
function encodeExecute(statement: string): readonly Buffer[] {
  return [
    closePortal,
    serialize.bind({ portal: objectName, statement }),
    serialize.describe({ type: "P", name: objectName }),
    serialize.execute({ portal: objectName }),
  ];
}

function encodeRequest(messages: readonly Buffer[]): Buffer {
  return Buffer.concat([...messages, closePortal, serialize.sync()]);
}
