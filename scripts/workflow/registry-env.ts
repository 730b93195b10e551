const registryVariables =
  /^(?:NODE_EXTRA_CA_CERTS|SSL_CERT_(?:DIR|FILE)|(?:https?|no)_proxy|npm_config_(?:registry|cafile))$/i;

/** Returns the environment variables that npm needs to reach a registry through a proxy or a mirror. */
export function pickRegistryEnv(environment: NodeJS.ProcessEnv): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(environment).flatMap(([name, value]) =>
      value !== undefined && registryVariables.test(name) ? [[name, value]] : [],
    ),
  );
}
