declare module "virtual:receipts/settings" {
  export const settings: import("../integration/settings.ts").Settings;
}

declare module "virtual:receipts/layout" {
  const Layout: (props: { readonly title: string }) => unknown;
  export default Layout;
}
