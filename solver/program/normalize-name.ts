/**
 * Normalizes a name so that column headers can be matched with field names. For example, `Plan (name)`, `plan_name`
 * and `planName` become equal.
 */
export function normalizeName(name: string): string {
  return name.toLowerCase().replaceAll(/[\s_()./-]/g, "");
}
