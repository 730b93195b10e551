import { escapeHtml } from "../../lib/formats/text/escape-html.ts";

/** A file in an archive. */
export type ArchiveEntry = { readonly path: string; readonly text: string };

export type ExtensionMetadata = {
  readonly name: string;
  readonly displayName: string;
  readonly publisher: string;
  readonly version: string;
  readonly description: string;
  readonly categories: readonly string[];
  readonly engines: { readonly vscode: string };
};

/**
 * Returns the entries of a `.vsix` archive: the extension's files and the two manifests that `vsce
 * package` would add.
 */
export function buildVsixEntries(
  extension: ExtensionMetadata,
  files: readonly ArchiveEntry[],
): readonly ArchiveEntry[] {
  return [
    { path: "extension.vsixmanifest", text: renderManifest(extension) },
    { path: "[Content_Types].xml", text: contentTypes },
    ...files.map(({ path, text }) => ({ path: `extension/${path}`, text })),
  ];
}

const contentTypes = `<?xml version="1.0" encoding="utf-8"?>
<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
  <Default Extension=".cjs" ContentType="application/javascript"/>
  <Default Extension=".json" ContentType="application/json"/>
  <Default Extension=".md" ContentType="text/markdown"/>
  <Default Extension=".mjs" ContentType="application/javascript"/>
  <Default Extension=".txt" ContentType="text/plain"/>
  <Default Extension=".vsixmanifest" ContentType="text/xml"/>
</Types>
`;

function renderManifest(extension: ExtensionMetadata): string {
  const { name, displayName, publisher, version, description, categories, engines } = extension;
  return `<?xml version="1.0" encoding="utf-8"?>
<PackageManifest Version="2.0.0" xmlns="http://schemas.microsoft.com/developer/vsx-schema/2011">
  <Metadata>
    <Identity Language="en-US" Id="${escapeHtml(name)}" Version="${escapeHtml(version)}" Publisher="${escapeHtml(publisher)}"/>
    <DisplayName>${escapeHtml(displayName)}</DisplayName>
    <Description xml:space="preserve">${escapeHtml(description)}</Description>
    <Categories>${escapeHtml(categories.join(","))}</Categories>
    <Properties>
      <Property Id="Microsoft.VisualStudio.Code.Engine" Value="${escapeHtml(engines.vscode)}"/>
    </Properties>
    <License>extension/LICENSE.txt</License>
  </Metadata>
  <Installation>
    <InstallationTarget Id="Microsoft.VisualStudio.Code"/>
  </Installation>
  <Dependencies/>
  <Assets>
    <Asset Type="Microsoft.VisualStudio.Code.Manifest" Path="extension/package.json" Addressable="true"/>
    <Asset Type="Microsoft.VisualStudio.Services.Content.Details" Path="extension/README.md" Addressable="true"/>
    <Asset Type="Microsoft.VisualStudio.Services.Content.License" Path="extension/LICENSE.txt" Addressable="true"/>
  </Assets>
</PackageManifest>
`;
}
