import type { FindProblem } from "../store/find-ledger.ts";
import { OLDEST_READ } from "../store/find-ledger.ts";
import type { MigrationProblem } from "../store/migrate.ts";
import { sqlStateOf } from "../store/sql-state.ts";

/** Explains why a database cannot be read as a ledger, and what to do about it. */
export function findWords(problem: FindProblem): string {
  switch (problem.code) {
    case "no_ledger": {
      const { database, tables } = problem;
      const has = tables === 0 ? "is empty" : "has tables, but none of evenly";
      return `there is no ledger here: the database "${database}" ${has}. Correct its address, or make a ledger with \`evenly migrate\``;
    }
    case "no_rights":
      return `"${problem.login}" may not read this ledger: let its owner say \`grant ${problem.role} to "${problem.login}"\``;
    case "older":
      return `the ledger is at ${problem.name}, and this program reads ${OLDEST_READ} or newer: let its owner run \`evenly migrate\``;
    default:
      return migrationWords(problem);
  }
}

/** Explains why a database was not migrated. */
export function migrationWords(problem: MigrationProblem): string {
  switch (problem.code) {
    case "newer":
      return `the database has the migration ${problem.name}, which this program does not know: use a newer one`;
    case "foreign":
      return `another program keeps its history in the table ${problem.name}: give the ledger a separate database`;
    case "edited": {
      const [before, now] = [problem.applied.slice(0, 8), problem.now.slice(0, 8)];
      return `${problem.name} was applied as ${before}, but it or one before it reads ${now} now: add a migration instead of editing one`;
    }
  }
}

/** Explains a permission error during migration, and who can fix it. */
export function mayNotMigrateWords(said: string): string {
  const advice = migratingAdvice.find(([sign]) => sign.test(said))?.[1];
  return `this login may not migrate the ledger: ${said}. ${advice}`;
}

/** Explains why a server could not be opened, and what to do about it. */
export function unreachableWords(error: unknown): string {
  const why = messageOf(error);
  const advice = openingAdvice.find(([sign]) => sign.test(`${codeOf(error)} ${why}`))?.[1];
  return `cannot reach the database: ${why}${advice === undefined ? "" : `. ${advice}`}`;
}

/** Explains a known server error, with advice. Returns undefined for any other error, which is a bug in evenly. */
export function serverWords(error: unknown): string | undefined {
  const sign = `${codeOf(error)} ${messageOf(error)}`;
  const advice = workingAdvice.find(([state]) => state.test(sign))?.[1];
  return advice === undefined ? undefined : `the database says: ${messageOf(error)}. ${advice}`;
}

type Advice = readonly (readonly [sign: RegExp, advice: string])[];

/** Advice by the object that the permission error names. */
const migratingAdvice: Advice = [
  [
    / role/,
    "Let a superuser say `create role ledger_app` where it is missing, and `grant ledger_app to` this login `with admin option`",
  ],
  [/ (schema|database) /, "Let the owner of the database grant this login `create` there"],
  [/./, "Let the ledger's owner run `evenly migrate`"],
];

/** Advice by system error code or SQLSTATE, or by the driver's message where it has no code. */
const openingAdvice: Advice = [
  [
    /^(ECONNREFUSED|ENOENT|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH)/,
    "Start the server, or correct the address",
  ],
  [/^(ENOTFOUND|EAI_AGAIN|ERR_INVALID_URL)/, "Correct the address"],
  [/^3D000/, "Correct its name, or make it with `createdb` and then `evenly migrate`"],
  [
    /password must be a string/,
    "The server wants a password: set PGPASSWORD, or write it into the address",
  ],
  [/^28/, "Correct the user or the password"],
  [/^(53300|57P03)/, "Try again in a moment"],
];

/** SQLSTATEs, or the classes that they begin with. */
const workingAdvice: Advice = [
  [/^(08|57P|ECONNRESET|EPIPE)|^\S* Connection terminated/, "Try again when the server answers"],
  [/^25006/, "It takes no changes: give the address of the server that does"],
  [/^(42501|22023 role)/, "Let the ledger's owner give this right"],
  [
    /^(42P01|42883)/,
    "A part of the ledger is missing: let its owner run `evenly migrate`, or restore it from a backup",
  ],
  [/^(42P07|42710|42723)/, "Something else has this name: give the ledger a separate database"],
  [/^(3F000)/, "Let the database's owner give this login a schema"],
  [/^(53|54|58)/, "Mend the server, and try again"],
  [
    /statement timeout/,
    "The server ends statements that take this long: let its owner say `alter role … set statement_timeout = 0` for this login",
  ],
  [/^(55|57014|25P03)/, "Try again when nobody else holds it"],
];

function codeOf(error: unknown): string {
  const state = sqlStateOf(error);
  if (state !== undefined) return state;
  return error instanceof Error && "code" in error ? String(error.code) : "-";
}

/** Returns an error's message. A host with several addresses fails with one nested error each. */
function messageOf(error: unknown): string {
  if (error instanceof AggregateError) return [...new Set(error.errors.map(messageOf))].join(", ");
  return error instanceof Error ? error.message || error.name : String(error);
}
