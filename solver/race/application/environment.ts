import { type ProxyPort, toConnectionUrl } from "../proxy/listen.ts";
import { noSandboxVariable, sandboxVariable } from "./sandbox.ts";

/**
 * Returns this process's environment with a port of the proxy as the database. It drops the other variables of
 * libpq, since PGSERVICE or PGHOSTADDR would take precedence.
 */
export function createChildEnv(port: ProxyPort, database: string): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^PG[A-Z]/.test(name) && name !== sandboxVariable && name !== noSandboxVariable,
  );
  return {
    ...Object.fromEntries(inherited),
    DATABASE_URL: toConnectionUrl(port, database),
    PGHOST: "127.0.0.1",
    PGPORT: String(port.number),
    PGUSER: "postgres",
    PGPASSWORD: port.password,
    PGDATABASE: database,
  };
}
