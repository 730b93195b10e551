/** The size of the published site. */
export type Published = { readonly files: number; readonly bytes: number };
