/** Normalizes a name to match columns with fields: `Plan (name)`, `plan_name` and `planName` become equal. */
export function normalizeName(name: string): string {
  return name.toLowerCase().replaceAll(/[\s_()./-]/g, "");
}
