import { serialize } from "pg-protocol";
import type { Reply } from "../run/session.ts";
import { type Description, emptyDescription, replyOf } from "./answers.ts";
import { bodyOf, listOf, typeOf, valuesOf } from "./messages.ts";
import { textsOf } from "./values.ts";

/** A client's messages up to and including at most one Query or Execute. */
export type Unit = {
  /** Without Sync and Flush. */
  readonly messages: readonly Buffer[];
  /** The client waits for ReadyForQuery after `sync` and `query`, and for the replies after `flush`. */
  readonly end: "sync" | "query" | "flush" | "more" | "terminate";
};

/** What a unit does. */
export type Action = {
  /** `bind` opens a portal without running it, and `fetch` runs a portal of an earlier unit. */
  readonly step: "execute" | "bind" | "fetch" | "prepare" | "nothing";
  readonly text: string;
  readonly values: readonly (string | null)[];
  /** The unit's messages as a complete request. */
  readonly request: readonly Buffer[];
  /** Reads the server's replies to `request`. */
  readonly read: (heard: readonly Buffer[]) => Reply;
};

type Prepared = Description & { readonly text: string };

type Portal = Pick<Action, "values"> & {
  readonly statement: Prepared;
  readonly formats: readonly number[];
};

/** The prepared statements and portals of a connection, by name. */
export type Names = {
  readonly statements: Map<string, Prepared>;
  readonly portals: Map<string, Portal>;
};

/** An Execute is complete once the next message shows whether a Sync belongs to it. F is a FunctionCall. */
const unitPattern = /^(?:[QFX]|[^EHSQFX]*(?:E[CH]*S|EC*H|E(?=C*[^C])|H*S|H|(?=[QFX])))/;

const ends: Readonly<Record<string, Unit["end"]>> = {
  S: "sync",
  Q: "query",
  F: "query",
  H: "flush",
  X: "terminate",
};

/** Removes the next unit from the messages of a client. Returns `undefined` while it is incomplete. */
export function takeUnit(inbox: Buffer[]): Unit | undefined {
  let types = "";
  // A long pipeline is cut without looking at all of it.
  for (let length = 16; types.length < inbox.length; length *= 2) {
    types = inbox.slice(0, length).map(typeOf).join("");
    const found = unitPattern.exec(types)?.[0];
    if (found === undefined || (found.length === length && length < inbox.length)) continue;
    const messages = inbox.splice(0, found.length).filter((it) => !"SH".includes(typeOf(it)));
    return { messages, end: ends[found.slice(-1)] ?? "more" };
  }
  return undefined;
}

/** Reads a unit, and records the statements and portals that it creates. */
export function actionOf({ messages, end }: Unit, names: Names): Action {
  const request = end === "query" ? messages : [...messages, serialize.sync()];
  let step: Action["step"] = "nothing";
  let portal = portalOf(statementOf(""));
  for (const message of messages) {
    const type = typeOf(message);
    const found = readMessage(message, names);
    if (found === undefined || (type === "D" && step !== "nothing")) continue;
    if (type === "E") step = step === "bind" && found === portal ? "execute" : "fetch";
    else step = steps[type] ?? step;
    portal = found;
  }
  const { statement, values, formats } = portal;
  const read = (heard: readonly Buffer[]) => replyOf(heard, statement, formats);
  return { step, text: statement.text, values, request, read };
}

const steps: Readonly<Record<string, Action["step"]>> = {
  Q: "execute",
  F: "execute",
  P: "prepare",
  D: "prepare",
  B: "bind",
};

/** Returns the statement or portal that a message refers to. */
function readMessage(message: Buffer, { statements, portals }: Names): Portal | undefined {
  const body = bodyOf(message);
  switch (typeOf(message)) {
    case "Q":
      return portalOf(statementOf(body.cstring()));
    case "F":
      return portalOf(statementOf("function call"));
    case "P": {
      const [name, text] = [body.cstring(), body.cstring()];
      const statement = {
        ...statementOf(text),
        parameters: listOf(body, () => body.uint32()),
      };
      statements.set(name, statement);
      return portalOf(statement);
    }
    case "B": {
      const [name, of] = [body.cstring(), body.cstring()];
      // SQL's PREPARE creates statements too.
      const statement = statements.get(of) ?? statementOf(`execute ${of}`);
      const given = listOf(body, () => body.int16());
      const values = textsOf(valuesOf(body), given, statement.parameters);
      const portal = { statement, values, formats: listOf(body, () => body.int16()) };
      portals.set(name, portal);
      return portal;
    }
    case "E":
      return portals.get(body.cstring()) ?? portalOf(statementOf("fetch"));
    case "D": {
      const [kind, name] = [body.string(1), body.cstring()];
      const statement = statements.get(name);
      return kind === "P" ? portals.get(name) : statement && portalOf(statement);
    }
    case "C":
      (body.string(1) === "P" ? portals : statements).delete(body.cstring());
      return undefined;
    default:
      return undefined;
  }
}

/** The text loses its final semicolon, which only some clients send. */
function statementOf(text: string): Prepared {
  let end = text.length;
  while (/[\s;]/.test(text.charAt(end - 1))) end -= 1;
  return { ...emptyDescription(), text: text.slice(0, end).trimStart() };
}

function portalOf(statement: Prepared): Portal {
  return { statement, values: [], formats: [] };
}
