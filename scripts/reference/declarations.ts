import ts from "typescript";

/** A field of an object that a function takes. */
export type Option = {
  /** The field's name, after the parameter's name if the function takes several objects. */
  readonly name: string;
  readonly isOptional: boolean;
  readonly type: string;
  readonly comment: string;
};

export type Declaration = {
  readonly name: string;
  readonly isType: boolean;
  readonly code: string;
  readonly comment: string;
  /** The names of the types and values that the code refers to. */
  readonly references: readonly string[];
  readonly options: readonly Option[];
  /** The named types whose fields are all among `options`. */
  readonly optionTypes: readonly string[];
};

type Module = {
  readonly source: ts.SourceFile;
  readonly checker: ts.TypeChecker;
  /** The types that functions return. A caller passes such a value on, so its fields are not options. */
  readonly returnedTypes: ReadonlySet<string>;
};

const fileName = "/module.d.ts";

/** Returns the declarations in a self-contained declaration file. */
export function parseDeclarations(text: string): readonly Declaration[] {
  const source = ts.createSourceFile(fileName, text, ts.ScriptTarget.Latest, true);
  // The checker expands intersections and `Pick`, which needs only the smallest standard library.
  const options = { lib: ["lib.es5.d.ts"], types: [], noResolve: true, strict: true };
  const host = ts.createCompilerHost(options);
  const getSourceFile: typeof host.getSourceFile = (name, ...rest) =>
    name === fileName ? source : host.getSourceFile(name, ...rest);
  const checker = ts
    .createProgram([fileName], options, { ...host, getSourceFile })
    .getTypeChecker();
  const returnedTypes = new Set(
    source.statements
      .filter(ts.isFunctionDeclaration)
      .flatMap(({ type }) => (type === undefined ? [] : listReferences(type))),
  );
  return source.statements.flatMap((it) => parseStatement(it, { source, checker, returnedTypes }));
}

function parseStatement(statement: ts.Statement, module: Module): readonly Declaration[] {
  if (ts.isImportDeclaration(statement)) return [];
  const comment = getDocComment(statement);
  if (ts.isExportDeclaration(statement)) {
    const { exportClause } = statement;
    const hasNamedExports = exportClause !== undefined && ts.isNamedExports(exportClause);
    return (hasNamedExports ? exportClause.elements : []).map((element) => ({
      name: element.name.text,
      isType: statement.isTypeOnly || element.isTypeOnly,
      code: `export { ${element.getText()} };`,
      comment: getDocComment(element) || comment,
      references: element.propertyName === undefined ? [] : [element.propertyName.text],
      options: [],
      optionTypes: [],
    }));
  }
  const declaration = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations[0]
    : statement;
  const name = declaration?.getChildren().find(ts.isIdentifier)?.text;
  if (name === undefined) throw new Error(`This declaration has no name: ${statement.getText()}`);
  const isType = ts.isTypeAliasDeclaration(statement) || ts.isInterfaceDeclaration(statement);
  const parameters = ts.isFunctionDeclaration(statement) ? statement.parameters : [];
  // The table of options has the parameters' comments.
  const code = parameters
    .reduce((text, it) => text.replace(it.getText(), () => toOneLine(it)), statement.getText())
    .replace(/^(export )?declare /, "$1")
    .replaceAll("\t", "  ");
  const references = listReferences(statement);
  return [
    {
      name,
      isType,
      code,
      comment,
      references,
      ...findOptions(listParameters(declaration ?? statement, module), module),
    },
  ];
}

type TypedParameter = { readonly parameter: ts.ParameterDeclaration; readonly type: ts.Type };

/** Lists the parameters of a function, or those of the first overload of a constant that has a method's type. */
function listParameters(node: ts.Node, { checker }: Module): readonly TypedParameter[] {
  if (ts.isFunctionDeclaration(node))
    return node.parameters.map((parameter) => ({
      parameter,
      type: checker.getTypeAtLocation(parameter),
    }));
  if (!ts.isVariableDeclaration(node)) return [];
  const [signature] = checker.getTypeAtLocation(node).getCallSignatures();
  if (signature?.declaration === undefined || !ts.isMethodSignature(signature.declaration))
    return [];
  return signature.declaration.parameters.map((parameter, index) => ({
    parameter,
    type: signature.getTypeParameterAtPosition(index),
  }));
}

function findOptions(
  parameters: readonly TypedParameter[],
  module: Module,
): Pick<Declaration, "options" | "optionTypes"> {
  const objects = parameters
    .filter(
      ({ parameter }) =>
        !module.returnedTypes.has(parameter.type?.getText().replace(/<.*/s, "") ?? ""),
    )
    .map(({ parameter, type: declared }) => {
      const type = declared.getNonNullableType();
      return { parameter, type, fields: listFields(type, module) };
    })
    .filter(({ fields }) => fields.length > 0);
  const options = objects.flatMap(({ parameter, fields }) => {
    const prefix = objects.length > 1 ? `${parameter.name.getText()}.` : "";
    return fields.map((field) => ({ ...field, name: `${prefix}${field.name}` }));
  });
  const optionTypes = objects
    .filter(({ type, fields }) => !type.isUnion() && fields.length === type.getProperties().length)
    .map(({ parameter }) => parameter.type?.getText() ?? "");
  return { options, optionTypes };
}

/** Returns the fields that the module declares for a type. In a union, a field that some member lacks is optional. */
function listFields(type: ts.Type, module: Module): readonly Option[] {
  const members = type.isUnion() ? type.types : [type];
  const symbolsByName = Map.groupBy(
    members.flatMap((member) => member.getProperties()),
    ({ name }) => name,
  );
  return [...symbolsByName].flatMap(([name, symbols]) => {
    const signatures = symbols
      .flatMap(({ declarations = [] }) => declarations.slice(-1))
      .filter(ts.isPropertySignature)
      .filter((it) => it.getSourceFile() === module.source);
    if (signatures.length === 0) return [];
    const isOptional =
      symbols.length < members.length ||
      symbols.some(({ flags }) => flags & ts.SymbolFlags.Optional);
    const types = signatures.map(({ type }) => (type === undefined ? "any" : toOneLine(type)));
    const text = [...new Set(types)].join(" | ").replace(/ \| undefined$/, "");
    const comment = signatures.map(getDocComment).find(Boolean) ?? "";
    const literal = signatures.length === 1 ? signatures[0]?.type : undefined;
    if (literal === undefined || !ts.isTypeLiteralNode(literal))
      return [{ name, isOptional, type: text, comment }];
    const nested = listFields(module.checker.getTypeFromTypeNode(literal), module);
    return [
      { name, isOptional, type: "object", comment },
      ...nested.map((field) => ({ ...field, name: `${name}.${field.name}` })),
    ];
  });
}

function listReferences(node: ts.Node): readonly string[] {
  if (ts.isTypeQueryNode(node)) return [node.exprName.getText()];
  const names = ts.isTypeReferenceNode(node) ? [node.typeName.getText()] : [];
  return [...names, ...node.getChildren().flatMap(listReferences)];
}

/** Returns a node's source without comments and line breaks. */
function toOneLine(node: ts.Node): string {
  return node
    .getText()
    .replaceAll(/\/\*\*.*?\*\//gs, "")
    .replaceAll(/\s+/g, " ")
    .replaceAll("; }", " }");
}

function getDocComment(node: ts.Node): string {
  const comment = node.getChildren().findLast(ts.isJSDoc)?.getText() ?? "";
  return comment
    .replaceAll(/^\/\*\*\s*(?:\* )?|\s*\*\/$|^[ \t]*\* ?/gm, "")
    .replaceAll(/\s*@alias\b/g, "");
}
