/** Returns every order of some distinct calls, starting with the given one. */
export function listPermutations(calls: readonly number[]): readonly (readonly number[])[] {
  if (calls.length < 2) return [calls];
  return calls.flatMap((first) =>
    listPermutations(calls.filter((call) => call !== first)).map((rest) => [first, ...rest]),
  );
}
