/** The name of a component, and props that it must refuse. */
export type Refusal = readonly [component: string, props: object];

/**
 * Returns an Astro page that renders each component and logs its error. An uncaught error would end the build, so each
 * case would need its own.
 */
export function createRefusalPage(refusals: readonly Refusal[]): string {
  return `---
import { experimental_AstroContainer as Container } from "astro/container";
import * as components from "@receipts/astro/components";
const container = await Container.create();
for (const refusal of ${JSON.stringify(refusals)})
  await container
    .renderToString(components[refusal[0]], { props: refusal[1] })
    .catch((error) => console.log(JSON.stringify(refusal), error.message));
---
`;
}

/** Returns the first line of the error that the page logged for a case, or undefined if the component was rendered. */
export function findRefusal(log: string, refusal: Refusal): string | undefined {
  return log.split(`${JSON.stringify(refusal)} `)[1]?.split("\n")[0];
}
