/**
 * Returns a function that does the work once for each text. Both languages, and many pages of each, show the
 * same files. The texts are the keys, so a file that changes while pages are written gets a new answer.
 */
export function remembered<Answer>(work: (text: string) => Answer): (text: string) => Answer {
  const answers = new Map<string, { readonly answer: Answer }>();
  return (text) => {
    const known = answers.get(text) ?? { answer: work(text) };
    answers.set(text, known);
    return known.answer;
  };
}
