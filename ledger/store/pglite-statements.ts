import type { PGlite } from "@electric-sql/pglite";
import { parse, protocol } from "@electric-sql/pglite";
import type { SqlParameter } from "./database.ts";
import { getSqlState, SQL_STATE } from "./sql-state.ts";

/** The prepared statements of one engine. PGlite's own `query` parses and plans a statement at every call. */
export type StatementCache = {
  /** Runs a statement in the open transaction, and prepares it at its first use. */
  readonly run: (
    sql: string,
    parameters: readonly SqlParameter[],
  ) => Promise<readonly Record<string, unknown>[]>;
  /**
   * Drops all prepared statements. Call it before the schema may change, because a prepared statement keeps the column
   * types that it was prepared with.
   */
  readonly clear: () => Promise<void>;
};

/** `types` holds the type OIDs of the parameters. */
type PreparedStatement = { readonly name: string; readonly types: readonly number[] };

/**
 * After this many executions, all statements are prepared again. PGlite never runs ANALYZE, so a plan that was made
 * while the tables were small would otherwise never be replaced.
 */
const runsBeforeReplanMax = 1000;

const { serialize } = protocol;
const cacheByEngine = new WeakMap<PGlite, StatementCache>();

/** Returns an engine's statement cache, which all callers share. */
export function getStatementCache(engine: PGlite): StatementCache {
  const statements = cacheByEngine.get(engine) ?? createStatementCache(engine);
  cacheByEngine.set(engine, statements);
  return statements;
}

function createStatementCache(engine: PGlite): StatementCache {
  const preparedBySql = new Map<string, PreparedStatement>();
  let runs = 0;
  const clear = async () => {
    const closeMessages = [...preparedBySql.values()].map(({ name }) =>
      serialize.close({ type: "S", name }),
    );
    preparedBySql.clear();
    runs = 0;
    if (closeMessages.length > 0) await send(engine, closeMessages);
  };
  const run: StatementCache["run"] = async (sql, parameters) => {
    if (runs === runsBeforeReplanMax) await clear();
    runs += 1;
    const prepared =
      preparedBySql.get(sql) ?? (await prepare(engine, `evenly_${preparedBySql.size}`, sql));
    preparedBySql.set(sql, prepared);
    try {
      return await execute(engine, prepared, parameters);
    } catch (error) {
      const state = getSqlState(error);
      // Raw SQL has changed the schema or deallocated the statements.
      if (state === SQL_STATE.stalePlan || state === SQL_STATE.noSuchStatement) await clear();
      throw error;
    }
  };
  return {
    run: (sql, parameters) => engine.runExclusive(() => run(sql, parameters)),
    clear: () => engine.runExclusive(clear),
  };
}

async function prepare(engine: PGlite, name: string, text: string): Promise<PreparedStatement> {
  const responses = await send(engine, [
    // SQL entered by the user may already have used the name.
    serialize.close({ type: "S", name }),
    serialize.parse({ name, text }),
    serialize.describe({ type: "S", name }),
  ]);
  return { name, types: parse.parseDescribeStatementResults(responses) };
}

async function execute(
  engine: PGlite,
  { name, types }: PreparedStatement,
  parameters: readonly SqlParameter[],
): ReturnType<StatementCache["run"]> {
  const values = parameters.map((value, index) =>
    value === null ? null : (engine.serializers[types[index] ?? 0] ?? String)(value),
  );
  const responses = await send(engine, [
    serialize.bind({ statement: name, values }),
    serialize.describe({ type: "P" }),
    serialize.execute({}),
  ]);
  return parse.parseResults(responses, engine.parsers)[0]?.rows ?? [];
}

/** Sends messages and a Sync in one buffer, and returns the responses. Throws the engine's first error. */
function send(engine: PGlite, messages: readonly Uint8Array[]) {
  const pieces = [...messages, serialize.sync()];
  const bytes = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const piece of pieces) {
    bytes.set(piece, offset);
    offset += piece.length;
  }
  return engine.execProtocolStream(bytes, { syncToFs: false });
}
