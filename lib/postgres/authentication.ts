import type pg from "pg";
import { type ConnectionSettings, createUnsupportedError } from "./parameters.ts";

const methods = ["password", "md5", "scram-sha-256", "gss", "sspi", "oauth", "none"];

/** The requirements of `require_auth` and `channel_binding`, which node-postgres does not enforce. */
export type AuthenticationPolicy = {
  readonly allowedMethods: readonly string[];
  readonly requiresChannelBinding: boolean;
};

export function parseAuthenticationPolicy(settings: ConnectionSettings): AuthenticationPolicy {
  const requiresChannelBinding = settings.get("channel_binding")?.value === "require";
  const setting = settings.get("require_auth");
  if (!setting?.value) return { allowedMethods: methods, requiresChannelBinding };
  const entries = setting.value.split(",");
  const prefix = setting.value.startsWith("!") ? "!" : "";
  const listedMethods = methods.filter((method) => entries.includes(`${prefix}${method}`));
  if (listedMethods.length !== entries.length) {
    throw createUnsupportedError(
      setting,
      `List any of ${methods.join(", ")} once, with ! before all or none of them`,
    );
  }
  const allowedMethods = prefix
    ? methods.filter((method) => !listedMethods.includes(method))
    : listedMethods;
  return { allowedMethods, requiresChannelBinding };
}

/**
 * Adds checks to a client that has not connected yet. If the server violates the policy, the connection fails before a
 * password is sent.
 */
export function enforceAuthentication(client: pg.Client, policy: AuthenticationPolicy): void {
  const { connection } = client;
  const check = (method: string, hasChannelBinding: boolean) => {
    const problem = describeViolation(policy, method, hasChannelBinding);
    if (problem === undefined) return;
    connection.stream.destroy();
    connection.emit("error", new Error(problem));
  };
  let isAuthenticated = false;
  for (const [event, method] of [
    ["authenticationCleartextPassword", "password"],
    ["authenticationMD5Password", "md5"],
  ] as const) {
    connection.on(event, () => {
      check(method, false);
      isAuthenticated = true;
    });
  }
  connection.on("authenticationSASL", ({ mechanisms }: { mechanisms: readonly string[] }) => {
    check("scram-sha-256", Boolean(client.ssl) && mechanisms.includes("SCRAM-SHA-256-PLUS"));
  });
  // The driver verifies the server's signature in this message, and fails if the signature is wrong or the message
  // arrives out of sequence.
  connection.on("authenticationSASLFinal", () => {
    isAuthenticated = true;
  });
  connection.once("readyForQuery", () => {
    if (!isAuthenticated) check("none", false);
  });
}

function describeViolation(
  policy: AuthenticationPolicy,
  method: string,
  hasChannelBinding: boolean,
): string | undefined {
  if (!policy.allowedMethods.includes(method)) {
    return `the server's authentication method is ${method}, which require_auth does not allow. Check the host, or change require_auth`;
  }
  if (!policy.requiresChannelBinding || hasChannelBinding) return undefined;
  return "channel_binding is require, but the server did not offer SCRAM with channel binding over TLS. Check the host and sslmode, or use channel_binding=prefer";
}
