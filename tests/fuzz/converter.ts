import { convertText, formatJupyter, parseMdx } from "../../engine/convert/convert.testing.ts";
import { UnusableFileError } from "../../engine/unusable-file.ts";
import { mutatedTexts } from "./mutate.ts";
import { assertThat, type FuzzSubject } from "./subject.ts";

const posts = [
  '---\ntitle: Tea\ndate: March 4, 2026\nexecute:\n  echo: false\n---\n\n::: {.callout-note title="A $b$"}\n```{python}\n#| fig-cap: [a, b]\n%matplotlib inline\nx = 1\n```\n:::\n\nIt is `{python} x`.\n',
  "## Cups {#sec-a}\n\n{2, 4} cost $3.<br><b>A *bag*</b>^[See @a.] <!-- b -->\n$$c = 2\n+ d$$ {#eq-c}\n\n![A $v_{0}$](a.png){width=60%} [a]{.hidden}\n",
  '> - a[^1] [b][c] <a href="d">e</a>\n>   $x_{1}$\n\n| a | b |\n|---|---|\n| $|x|$ | `y` |\n\n::: notes\n{{< include a.qmd >}}\n:::\n\n[^1]: import https://example.com/\n\n[c]: <a b>\n',
  formatJupyter(
    ["raw", "---\ntitle: Tea\n---"],
    ["markdown", "<div hidden>a</div> $x$\n\n```sh\nls"],
    ["code", "#| echo: false\n!ls", { tags: ["hide-output"] }],
  ),
  formatJupyter(
    ["markdown", '# "Tea"\n> Cups\n\n- toc: true\n- categories: [a, b]'],
    ["markdown", "#hide\na"],
    ["code", "x\n# hide_input"],
  ),
];

/** A converted post must be valid MDX, in which no text has become JavaScript. */
export const converterSubject: FuzzSubject = {
  name: "Quarto and Jupyter posts",
  inputs: mutatedTexts(posts),
  testRunCount: 200,
  check: (post) => {
    const file = post.startsWith("{") ? "post.ipynb" : "post.qmd";
    try {
      const { mdx, notes } = convertText(post, file);
      parseMdx(mdx);
      assertThat(
        !notes.some(({ message }) => /\p{Cc}/u.test(message)),
        "a note has a control character",
      );
      return "accepted";
    } catch (error) {
      if (!(error instanceof UnusableFileError)) throw error;
      assertThat(error.message.startsWith(file), "a refusal does not name the file");
      return "rejected";
    }
  },
};
