import { serialize } from "pg-protocol";
import { isStatement, readScript } from "../file/statements.ts";
import { probeText } from "../run/locks.ts";
import { bodyOf, typeOf } from "./messages.ts";

/**
 * Encodes the scheduler's own SQL for one connection. A Query would destroy the client's unnamed statement and
 * portal, so it uses named ones.
 */
export type OwnRequests = {
  readonly requestFor: (text: string) => Buffer;
  /** To be called with each message from the server. */
  readonly hear: (message: Buffer) => void;
};

const own = "yichus";

/** The probe follows nearly every statement, so it stays prepared. */
const probe = "yichus_probe";

const closePortal = serialize.close({ type: "P", name: own });
const closeStatement = (name: string) => serialize.close({ type: "S", name });

const probeAgain = requestOf(executing(probe));

const requests = new Map([
  [probeText, requestOf([...preparing(probe, probeText), ...executing(probe)])],
]);
const requestsMax = 100;

export function makeOwnRequests(): OwnRequests {
  let isProbePrepared = false;
  return {
    requestFor: (text) => {
      if (text === probeText && isProbePrepared) return probeAgain;
      isProbePrepared ||= text === probeText;
      const request = requests.get(text) ?? requestOf(statementsIn(text).flatMap(once));
      if (requests.size < requestsMax) requests.set(text, request);
      return request;
    },
    hear: (message) => {
      const type = typeOf(message);
      const tag = type === "C" ? bodyOf(message).cstring() : "";
      if (type === "E" || /^(?:DEALLOCATE|DISCARD)/.test(tag)) isProbePrepared = false;
    },
  };
}

function statementsIn(text: string): readonly string[] {
  if (!text.includes(";")) return [text];
  return readScript(text).items.flatMap((item) => (isStatement(item) ? item.text : []));
}

function once(text: string): readonly Buffer[] {
  return [...preparing(own, text), ...executing(own)];
}

function preparing(name: string, text: string): readonly Buffer[] {
  return [closeStatement(name), serialize.parse({ name, text })];
}

/** An error may have left the portal open. */
function executing(statement: string): readonly Buffer[] {
  return [
    closePortal,
    serialize.bind({ portal: own, statement }),
    serialize.describe({ type: "P", name: own }),
    serialize.execute({ portal: own }),
  ];
}

function requestOf(messages: readonly Buffer[]): Buffer {
  return Buffer.concat([...messages, closePortal, serialize.sync()]);
}
