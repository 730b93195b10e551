import { existsSync } from "node:fs";
import { isIP } from "node:net";
import { userInfo } from "node:os";
import { join } from "node:path";
import type pg from "pg";
import { type AuthenticationPolicy, parseAuthenticationPolicy } from "./authentication.ts";
import {
  type ConnectionSetting,
  type ConnectionSettings,
  ConnectionSettingsError,
  createUnsupportedError,
  listUnselectedSchemas,
  searchPathHint,
} from "./parameters.ts";
import { type Environment, readPassword, resolveHomePath, resolveSettings } from "./settings.ts";
import { listTlsOptions } from "./tls-options.ts";

export type ConnectionPlan = {
  /** For each host in order, the driver configurations to try, which differ in whether they use TLS. */
  readonly hosts: readonly (readonly pg.ClientConfig[])[];
  readonly authentication: AuthenticationPolicy;
  /** The value of `target_session_attrs`. */
  readonly sessionType: string;
};

/**
 * Receives each parameter that names a schema but has no effect, such as Prisma's `schema`. Without this callback such
 * a parameter is refused. With it, the program must check that its names resolve to that schema anyway.
 */
export type SchemaListener = (setting: ConnectionSetting) => void;

type Endpoint = {
  /** The host name for TLS and the password file, or a socket directory. */
  readonly name: string;
  /** The name, IP address or socket directory to connect to. */
  readonly address: string;
  readonly port: number;
};

/** The default socket directories: the first on Debian and Red Hat, the second in other builds. */
const socketDirectories = ["/var/run/postgresql", "/tmp"];

/** Translates a URL and the environment into driver configurations. Throws a `ConnectionSettingsError`. */
export function planConnection(
  url: string,
  environment: Environment,
  onUnselectedSchema?: SchemaListener,
): ConnectionPlan {
  const settings = resolveSettings(url, environment);
  for (const setting of listUnselectedSchemas(settings)) {
    if (onUnselectedSchema === undefined) throw createUnsupportedError(setting, searchPathHint);
    onUnselectedSchema(setting);
  }
  const get = (name: string) => settings.get(name)?.value || undefined;
  const user = get("user") ?? findDefaultUser(environment, get("dbname") !== undefined);
  const database = get("dbname") ?? user;
  const session = { user, database, ...getSessionOptions(settings, environment) };
  const hosts = listEndpoints(settings).map(
    ({ name, address, port }): readonly pg.ClientConfig[] => {
      const names = socketDirectories.includes(name) ? [name, "localhost"] : [name];
      const passwordFileKeys = [names, [String(port)], [database], [user]];
      // When the password is a function, the driver consults neither PGPASSWORD nor its own password file.
      const password = () =>
        get("password") ??
        readPassword(get("passfile") ?? getDefaultPasswordFile(environment), passwordFileKeys);
      const configWithoutTls = {
        ...session,
        host: address,
        port,
        password,
        ssl: false,
        sslnegotiation: "postgres",
      } as const;
      if (address.startsWith("/")) {
        const peer = settings.get("requirepeer");
        if (peer?.value)
          throw createUnsupportedError(
            peer,
            "Remove it, and keep the socket in a directory that only the server can write to",
          );
        return [configWithoutTls];
      }
      return listTlsOptions(settings, environment).map((tls) =>
        tls === false
          ? configWithoutTls
          : {
              ...configWithoutTls,
              ssl: { ...tls, host: name, ...(isIP(name) === 0 && { servername: name }) },
              sslnegotiation: get("sslnegotiation") === "direct" ? "direct" : "postgres",
              enableChannelBinding: (get("channel_binding") ?? "disable") !== "disable",
            },
      );
    },
  );
  const sessionType = get("target_session_attrs") ?? "any";
  return { hosts, authentication: parseAuthenticationPolicy(settings), sessionType };
}

/**
 * Returns `USER`, as node-postgres does. libpq uses the system account instead, so this throws if the two would select
 * different default databases.
 */
function findDefaultUser(environment: Environment, hasDatabase: boolean): string {
  const account = findAccountName();
  const user = environment["USER"] || environment["LOGNAME"] || account;
  if (user === undefined)
    throw new ConnectionSettingsError("the URL names no user. Add one, or set PGUSER");
  if (hasDatabase || account === undefined || user === account) return user;
  throw new ConnectionSettingsError(
    `the default database is ambiguous, because USER or LOGNAME is ${user} and the system user is ${account}. Name the database in the URL`,
  );
}

function findAccountName(): string | undefined {
  try {
    return userInfo().username;
  } catch {
    // A container may run with a user id that has no name.
    return undefined;
  }
}

function getDefaultPasswordFile(environment: Environment): string {
  if (process.platform !== "win32") return resolveHomePath(environment, ".pgpass");
  return join(environment["APPDATA"] ?? "", "postgresql", "pgpass.conf");
}

/** Returns only the options that are set, so that a program's defaults apply to the others. */
function getSessionOptions(
  settings: ConnectionSettings,
  environment: Environment,
): pg.ClientConfig {
  const get = (name: string) => settings.get(name)?.value || undefined;
  const getNumber = (name: string, factor = 1) => {
    const number = Number.parseInt(get(name) ?? "", 10);
    return Number.isNaN(number) ? undefined : Math.min(Math.max(number, 0) * factor, 2 ** 31 - 1);
  };
  const options = {
    // The driver would replace an empty value with PGOPTIONS.
    options: get("options") ?? (environment["PGOPTIONS"] ? " " : undefined),
    application_name: get("application_name"),
    fallback_application_name: get("fallback_application_name"),
    connectionTimeoutMillis: getNumber("connect_timeout", 1000),
    keepAlive: get("keepalives") && getNumber("keepalives") !== 0,
    keepAliveInitialDelayMillis: getNumber("keepalives_idle", 1000),
    statement_timeout: getNumber("statement_timeout"),
    lock_timeout: getNumber("lock_timeout"),
    idle_in_transaction_session_timeout: getNumber("idle_in_transaction_session_timeout"),
    query_timeout: getNumber("query_timeout"),
  };
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}

/** Pairs the entries of `host`, `hostaddr` and `port`. A single port applies to every host. */
function listEndpoints(settings: ConnectionSettings): readonly Endpoint[] {
  const split = (name: string) =>
    settings.get(name)?.value ? settings.get(name)?.value.split(",") : undefined;
  const createError = (name: string, fix: string) =>
    createUnsupportedError(settings.get(name) ?? { label: name }, fix);
  const [names, addresses, ports = [""]] = [split("host"), split("hostaddr"), split("port")];
  const entries = addresses ?? names ?? [""];
  if (names !== undefined && names.length !== entries.length)
    throw createError("hostaddr", "List one address for each host");
  if (ports.length !== 1 && ports.length !== entries.length)
    throw createError("port", "List one port, or one for each host");
  if (entries.length > 1 && settings.get("load_balance_hosts")?.value === "random") {
    throw createError("load_balance_hosts", "Remove it: hosts are tried in the listed order");
  }
  return entries.map((_, index) => {
    const portText = ports[ports.length === 1 ? 0 : index] || "5432";
    const port = /^\s*\d+\s*$/.test(portText) ? Number(portText) : 0;
    if (port < 1 || port > 65_535) throw createError("port", "Use a number from 1 to 65535");
    const address = addresses?.[index];
    if (address && isIP(address) === 0)
      throw createError("hostaddr", "Use an IP address, and put a name in host");
    const name = names?.[index] || address || findDefaultHost(port);
    if (name.startsWith("@"))
      throw createError("host", "Use a socket directory instead of an abstract socket");
    return { name, address: address || name, port };
  });
}

function findDefaultHost(port: number): string {
  return (
    socketDirectories.find((directory) => existsSync(`${directory}/.s.PGSQL.${port}`)) ??
    "localhost"
  );
}
