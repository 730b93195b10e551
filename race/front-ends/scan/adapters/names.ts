/** The values of `--adapter`. The first that fits a project is suggested, and many have a `package.json` only for assets. */
export const adapterNames = ["django", "rails", "node"] as const;

export type AdapterName = (typeof adapterNames)[number];
