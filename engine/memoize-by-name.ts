/** Computes the value of each name once, for as long as the returned function is in use. */
export function memoizeByName<Value>(compute: (name: string) => Value): (name: string) => Value {
  const values = new Map<string, Value>();
  return (name) => {
    if (!values.has(name)) values.set(name, compute(name));
    return values.get(name) as Value;
  };
}
