/** The names that the built package declares, and their signatures. */
import { join } from 'node:path';
import ts from 'typescript';
import manifest from '../../package.json' with { type: 'json' };
import { root } from './read-page.ts';

export interface Api {
  /** Such as `zootrope/client`. */
  entry: string;
  /** Its page in docs/reference, without `.md`. The folder of that name belongs to it. */
  page: string;
  /** A default export has the name of its entry point. */
  names: Map<string, ts.Symbol>;
}

const plugins = ['./markdown-it', './remark', './satteri'];
const typed = Object.entries(manifest.exports).flatMap(([path, target]) =>
  typeof target === 'object' ? [{ path, file: join(root, target.types) }] : [],
);
const program = ts.createProgram({
  rootNames: typed.map(({ file }) => file),
  options: { module: ts.ModuleKind.NodeNext, lib: ['lib.esnext.d.ts'], types: ['node'], strict: true },
});
const checker = program.getTypeChecker();

export const apis: Api[] = typed.map(({ path, file }) => {
  const entry = `zootrope${path.slice(1)}`;
  const names = symbolsOf(program.getSourceFile(file)!).map(
    (symbol) => [symbol.name === 'default' ? entry : symbol.name, resolved(symbol)] as const,
  );
  const page = `docs/reference/${plugins.includes(path) ? 'plugins' : path.slice(2).replace('/', '-')}`;
  return { entry, page, names: new Map(names) };
});

/** A module's exports, or a script's globals, without those of Node that it only overloads. */
function symbolsOf(source: ts.SourceFile): ts.Symbol[] {
  const module = checker.getSymbolAtLocation(source);
  if (module) return checker.getExportsOfModule(module);
  return checker
    .getSymbolsInScope(source, ts.SymbolFlags.Value)
    .filter(
      ({ declarations }) => declarations?.length && declarations.every((node) => node.getSourceFile() === source),
    );
}

function resolved(symbol: ts.Symbol): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

export function isValue(symbol: ts.Symbol): boolean {
  return (symbol.flags & ts.SymbolFlags.Value) !== 0;
}

export function membersOf(symbol: ts.Symbol): ts.Symbol[] {
  const isType = (symbol.flags & ts.SymbolFlags.Type) !== 0;
  return checker.getPropertiesOfType(
    isType ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol),
  );
}

/** Also finds the types in a design's namespace. */
export function symbolNamed(name: string, within: readonly Api[]): ts.Symbol | undefined {
  const [first = '', member] = name.split('.');
  const typeIn = (entry: string) =>
    entry === 'zootrope/design' ? designTypes().find((type) => type.name === first) : undefined;
  const owner = within.map(({ entry, names }) => names.get(first) ?? typeIn(entry)).find(Boolean);
  return owner && member ? membersOf(owner).find((symbol) => symbol.name === member) : owner;
}

function designTypes(): ts.Symbol[] {
  return checker.getExportsOfModule(checker.resolveName('ZootropeDesign', undefined, ts.SymbolFlags.Namespace, false)!);
}

export function signatureOf(symbol: ts.Symbol): string {
  const declarations = (symbol.declarations ?? []).map((node) =>
    ts.isVariableDeclaration(node) ? node.parent.parent : node,
  );
  const text = declarations
    .map((node) => node.getText().replace(/^(export )?(default )?(declare )?/, ''))
    .join('\n')
    .replace(/ZootropeDesign\.|import\([^)]*\)\.|^ *(#private;|\/\/ oxlint.*)\n/gm, '')
    // The compiler indents by four, and the formatter leaves a `const` without a value as it is.
    .replace(/^( {4})+/gm, (indent) => indent.slice(indent.length / 2));
  const owner = declarations[0]?.parent;
  if (!owner || !(symbol.flags & (ts.SymbolFlags.Method | ts.SymbolFlags.PropertyOrAccessor))) return text;
  const ownerName = ts.getNameOfDeclaration(owner as ts.Declaration)?.getText();
  return ownerName ? `interface ${ownerName} {\n${text}\n}` : text;
}
