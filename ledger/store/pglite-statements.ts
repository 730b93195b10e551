import type { PGlite } from "@electric-sql/pglite";
import { parse, protocol } from "@electric-sql/pglite";
import type { SqlParameter } from "./database.ts";
import { SQL_STATE, sqlStateOf } from "./sql-state.ts";

/** The prepared statements of one engine. Its own `query` parses and plans a statement at every call. */
export type Statements = {
  /** Runs a statement in the open transaction, and prepares it at its first use. */
  readonly run: (
    sql: string,
    parameters: readonly SqlParameter[],
  ) => Promise<readonly Record<string, unknown>[]>;
  /** Drops them all. Call it before the schema may change: a statement keeps its types. */
  readonly forget: () => Promise<void>;
};

/** `types` are the engine's numbers for the types of the parameters. */
type Prepared = { readonly name: string; readonly types: readonly number[] };

/**
 * After so many runs all statements are planned anew. Nothing analyzes the engine's tables, so nothing else
 * would replace a plan that was made while they were small.
 */
const runsMax = 1000;

const { serialize } = protocol;
const ofEngines = new WeakMap<PGlite, Statements>();

/** Returns the statements of an engine, the same for every caller. */
export function statementsOn(engine: PGlite): Statements {
  const statements = ofEngines.get(engine) ?? noStatements(engine);
  ofEngines.set(engine, statements);
  return statements;
}

function noStatements(engine: PGlite): Statements {
  const known = new Map<string, Prepared>();
  let runs = 0;
  const forget = async () => {
    const closings = [...known.values()].map(({ name }) => serialize.close({ type: "S", name }));
    known.clear();
    runs = 0;
    if (closings.length > 0) await send(engine, closings);
  };
  const run: Statements["run"] = async (sql, parameters) => {
    if (runs === runsMax) await forget();
    runs += 1;
    const prepared = known.get(sql) ?? (await prepare(engine, `evenly_${known.size}`, sql));
    known.set(sql, prepared);
    try {
      return await execute(engine, prepared, parameters);
    } catch (error) {
      const state = sqlStateOf(error);
      // Somebody has changed the schema, or dropped the statements, by SQL of their own.
      if (state === SQL_STATE.stalePlan || state === SQL_STATE.noSuchStatement) await forget();
      throw error;
    }
  };
  return {
    run: (sql, parameters) => engine.runExclusive(() => run(sql, parameters)),
    forget: () => engine.runExclusive(forget),
  };
}

async function prepare(engine: PGlite, name: string, text: string): Promise<Prepared> {
  const answers = await send(engine, [
    // A reader's own SQL may have taken the name.
    serialize.close({ type: "S", name }),
    serialize.parse({ name, text }),
    serialize.describe({ type: "S", name }),
  ]);
  return { name, types: parse.parseDescribeStatementResults(answers) };
}

async function execute(
  engine: PGlite,
  { name, types }: Prepared,
  parameters: readonly SqlParameter[],
): ReturnType<Statements["run"]> {
  const values = parameters.map((value, at) =>
    value === null ? null : (engine.serializers[types[at] ?? 0] ?? String)(value),
  );
  const answers = await send(engine, [
    serialize.bind({ statement: name, values }),
    serialize.describe({ type: "P" }),
    serialize.execute({}),
  ]);
  return parse.parseResults(answers, engine.parsers)[0]?.rows ?? [];
}

/** Sends messages and a Sync in one piece, and returns the answers. Throws the engine's first error. */
function send(engine: PGlite, messages: readonly Uint8Array[]) {
  const pieces = [...messages, serialize.sync()];
  const bytes = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of pieces) {
    bytes.set(piece, at);
    at += piece.length;
  }
  return engine.execProtocolStream(bytes, { syncToFs: false });
}
