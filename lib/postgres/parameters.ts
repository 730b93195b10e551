/** A connection URL, service file or environment variable that cannot be used. The message contains no password. */
export class ConnectionSettingsError extends Error {
  override readonly name = "ConnectionSettingsError";
}

/** A parameter's value and where it was set. */
export type ConnectionSetting = {
  readonly value: string;
  readonly origin: "url" | "service file" | "environment";
  /** Names the setting in messages, such as `PGPORT` or `port in the URL`. */
  readonly label: string;
};

export type ConnectionSettings = ReadonlyMap<string, ConnectionSetting>;

type ParameterRule = {
  /** The environment variable that supplies the default. */
  readonly variable?: string;
  /** The supported values. Without this list or `pattern`, every value is supported. */
  readonly values?: readonly string[];
  readonly pattern?: RegExp;
  /** What to do about an unsupported value, if listing `values` is not enough. */
  readonly fix?: string;
};

const integerRule = { pattern: /^\s*(?:[+-]?\d+)?\s*$/, fix: "Use a whole number" };
const millisecondsRule = { pattern: /^\d*(?:ms)?$/, fix: "Use a whole number of milliseconds" };
const tlsVersions = ["TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3", ""];
const unsupportedAuthRule = {
  values: [""],
  fix: "Remove it, and use a password or a client certificate",
};

/** The parameters of libpq in PostgreSQL 18, followed by those of other clients. */
const rules: Readonly<Record<string, ParameterRule>> = {
  service: { variable: "PGSERVICE" },
  host: { variable: "PGHOST" },
  hostaddr: { variable: "PGHOSTADDR" },
  port: { variable: "PGPORT" },
  dbname: { variable: "PGDATABASE" },
  user: { variable: "PGUSER" },
  password: { variable: "PGPASSWORD" },
  passfile: { variable: "PGPASSFILE" },
  options: { variable: "PGOPTIONS" },
  application_name: { variable: "PGAPPNAME" },
  fallback_application_name: {},
  connect_timeout: { variable: "PGCONNECT_TIMEOUT", ...integerRule },
  keepalives: integerRule,
  keepalives_idle: integerRule,
  target_session_attrs: {
    variable: "PGTARGETSESSIONATTRS",
    values: ["any", "read-write", "read-only", "primary", "standby", "prefer-standby"],
  },
  load_balance_hosts: { variable: "PGLOADBALANCEHOSTS", values: ["disable", "random"] },
  channel_binding: { variable: "PGCHANNELBINDING", values: ["disable", "prefer", "require"] },
  require_auth: { variable: "PGREQUIREAUTH" },
  requirepeer: { variable: "PGREQUIREPEER" },
  sslmode: {
    variable: "PGSSLMODE",
    values: ["disable", "allow", "prefer", "require", "verify-ca", "verify-full", "no-verify"],
  },
  requiressl: { variable: "PGREQUIRESSL", values: ["0", "1"] },
  sslnegotiation: { variable: "PGSSLNEGOTIATION", values: ["postgres", "direct"] },
  sslrootcert: { variable: "PGSSLROOTCERT" },
  sslcrl: { variable: "PGSSLCRL" },
  sslcrldir: {
    variable: "PGSSLCRLDIR",
    values: [""],
    fix: "Join the lists into one file, and name it in sslcrl",
  },
  sslcert: { variable: "PGSSLCERT" },
  sslkey: { variable: "PGSSLKEY" },
  sslpassword: {},
  sslcertmode: { variable: "PGSSLCERTMODE", values: ["allow", "disable"] },
  sslsni: { variable: "PGSSLSNI", values: ["1"] },
  sslkeylogfile: { values: [""], fix: "Remove it, and run Node with --tls-keylog" },
  ssl_min_protocol_version: { variable: "PGSSLMINPROTOCOLVERSION", values: tlsVersions },
  ssl_max_protocol_version: { variable: "PGSSLMAXPROTOCOLVERSION", values: tlsVersions },
  gssencmode: {
    variable: "PGGSSENCMODE",
    values: ["disable", "prefer"],
    fix: "GSSAPI is not available: use gssencmode=disable with sslmode=verify-full",
  },
  min_protocol_version: { variable: "PGMINPROTOCOLVERSION", values: ["3.0"] },
  max_protocol_version: { variable: "PGMAXPROTOCOLVERSION", values: ["3.0", "3.2", "latest"] },
  replication: { values: ["false", "off", "no", "0", ""], fix: "Remove it" },
  scram_client_key: unsupportedAuthRule,
  scram_server_key: unsupportedAuthRule,
  oauth_issuer: unsupportedAuthRule,
  oauth_client_id: unsupportedAuthRule,
  oauth_client_secret: unsupportedAuthRule,
  oauth_scope: unsupportedAuthRule,

  // node-postgres
  ssl: { values: ["true", "1", "false", "0", "require", "no-verify"] },
  uselibpqcompat: { values: ["true", "false"] },
  statement_timeout: millisecondsRule,
  lock_timeout: millisecondsRule,
  idle_in_transaction_session_timeout: millisecondsRule,
  query_timeout: millisecondsRule,

  // Prisma and JDBC
  schema: {},
  sslaccept: { values: ["strict", "accept_invalid_certs"] },
  sslidentity: { values: [""], fix: "Convert the file to PEM, and use sslcert and sslkey" },
  currentSchema: {},
  search_path: {},
};

/** Parameters that neither select nor secure a connection, and have no effect here. */
const ignoredParameters = [
  // libpq. The encoding is always UTF-8, and a server that asks for GSSAPI is refused.
  ...["client_encoding", "keepalives_interval", "keepalives_count", "tcp_user_timeout"],
  ...["sslcompression", "krbsrvname", "gsslib", "gssdelegation"],
  // node-postgres
  ...[
    "binary",
    "encoding",
    "keepAlive",
    "max",
    "min",
    "idleTimeoutMillis",
    "connectionTimeoutMillis",
  ],
  // Prisma
  ...["connection_limit", "pool_timeout", "socket_timeout", "pgbouncer", "statement_cache_size"],
  ...["max_connection_lifetime", "max_idle_connection_lifetime"],
  // Supabase, Rails and Doctrine
  ...["supa", "workaround", "pool", "reconnect", "prepared_statements", "serverVersion", "charset"],
  ...["checkout_timeout", "reaping_frequency", "statement_limit"],
  // pgx and lib/pq
  ...["pool_max_conns", "pool_min_conns", "pool_min_idle_conns", "pool_health_check_period"],
  ...["pool_max_conn_lifetime", "pool_max_conn_lifetime_jitter", "pool_max_conn_idle_time"],
  ...["default_query_exec_mode", "statement_cache_capacity", "description_cache_capacity"],
  ...["binary_parameters", "disable_prepared_binary_result"],
  // Postgres.js
  ...["idle_timeout", "max_lifetime", "max_pipeline", "keep_alive", "prepare", "fetch_types"],
  // JDBC
  ...["ApplicationName", "connectTimeout", "loginTimeout", "socketTimeout", "tcpKeepAlive"],
  ...["prepareThreshold", "preparedStatementCacheQueries", "preparedStatementCacheSizeMiB"],
  ...["defaultRowFetchSize", "preferQueryMode", "reWriteBatchedInserts"],
  // Ecto, SQLAlchemy and SQLx
  ...["pool_size", "timeout", "idle_interval", "prepared_statement_cache_size"],
  "statement-cache-capacity",
];

/** The name of each parameter that has an environment variable, with that variable. */
export const parameterVariables = Object.entries(rules).flatMap(([name, { variable }]) =>
  variable === undefined ? [] : [[name, variable] as const],
);

export function isKnownParameter(name: string): boolean {
  return Object.hasOwn(rules, name) || ignoredParameters.includes(name);
}

/** Throws if a parameter is unknown or its value is not supported. The message omits the value. */
export function assertSupported(name: string, setting: ConnectionSetting): void {
  if (!isKnownParameter(name)) {
    const fix = /^(?:db|database)$/i.test(name) ? "Use dbname" : "Correct or remove it";
    throw new ConnectionSettingsError(
      `${setting.label} is not a known connection parameter. ${fix}`,
    );
  }
  const {
    values,
    pattern,
    fix = `Use ${values?.filter(Boolean).join(", ")}, or remove it`,
  } = rules[name] ?? {};
  // In the startup message, a zero byte would end the value and start another parameter.
  if (setting.value.includes("\0")) throw createUnsupportedError(setting, "Remove the zero byte");
  if (values?.includes(setting.value) === false || pattern?.test(setting.value) === false) {
    throw createUnsupportedError(setting, fix);
  }
}

/** Lists the parameters by which other clients would select a schema that `options` does not select. */
export function listUnselectedSchemas(settings: ConnectionSettings): readonly ConnectionSetting[] {
  const options = settings.get("options")?.value ?? "";
  const selectedSchema = [...options.matchAll(/search_path="?([^\s,"]+)/g)].at(-1)?.[1] ?? "public";
  return ["schema", "currentSchema", "search_path"].flatMap((name) => {
    const setting = settings.get(name);
    const accepted = name === "schema" ? ["", selectedSchema] : ["", selectedSchema, "public"];
    return setting === undefined || accepted.includes(setting.value) ? [] : setting;
  });
}

/** The fix for a parameter that `listUnselectedSchemas` returns. */
export const searchPathHint = "Remove it, and select the schema with options=-csearch_path%3DNAME";

/** Returns the error for a setting that cannot be applied. */
export function createUnsupportedError(
  { label }: Pick<ConnectionSetting, "label">,
  fix: string,
): ConnectionSettingsError {
  return new ConnectionSettingsError(`${label} has an unsupported value. ${fix}`);
}
