/** The names that the built package declares. */
import { join } from 'node:path';
import ts from 'typescript';
import manifest from '../../package.json' with { type: 'json' };
import { root } from './read-page.ts';

export interface Api {
  /** Such as `zootrope/client`. */
  entry: string;
  /** The pages in docs/api that list its names. */
  pages: string[];
  /** A default export has the name of its entry point. */
  names: Map<string, ts.Symbol>;
}

/** The entry points whose pages aren't named after them. */
const pagesOf: Readonly<Record<string, string[]>> = {
  './machines': ['machines', 'presets', 'bare-machines'],
  './markdown-it': ['plugins'],
  './remark': ['plugins'],
  './satteri': ['plugins'],
};

const typed = Object.entries(manifest.exports).flatMap(([path, target]) =>
  typeof target === 'object' ? [{ path, file: join(root, target.types) }] : [],
);
const program = ts.createProgram({
  rootNames: typed.map(({ file }) => file),
  options: { module: ts.ModuleKind.NodeNext, lib: ['lib.esnext.d.ts'], types: ['node'], strict: true },
});
export const checker = program.getTypeChecker();

export const apis: Api[] = typed.map(({ path, file }) => {
  const entry = `zootrope${path.slice(1)}`;
  const names = symbolsOf(program.getSourceFile(file)!).map(
    (symbol) => [symbol.name === 'default' ? entry : symbol.name, resolved(symbol)] as const,
  );
  const pages = (pagesOf[path] ?? [path.slice(2).replace('/', '-')]).map((name) => `docs/api/${name}.md`);
  return { entry, pages, names: new Map(names) };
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

export function resolved(symbol: ts.Symbol): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
}

/** Whether Zootrope declares this, and not a dependency or the standard library. */
export const isOwn = (node: ts.Node): boolean => !node.getSourceFile().fileName.includes('/node_modules/');

export function typeOf(symbol: ts.Symbol): ts.Type {
  const isType = (symbol.flags & ts.SymbolFlags.Type) !== 0;
  return isType ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol);
}

/** @returns the fields and methods that users can see, in the order of their declarations. */
export function membersOf(type: ts.Type): ts.Symbol[] {
  const home = (type.aliasSymbol ?? type.getSymbol())?.declarations?.[0]?.getSourceFile();
  const fileOf = (node: ts.Node): string => (node.getSourceFile() === home ? '' : node.getSourceFile().fileName);
  return checker
    .getPropertiesOfType(type.getNonNullableType())
    .filter(({ name, declarations }) => declarations?.some(isOwn) && !/^[#_~]/.test(name))
    .sort(({ declarations: [a] = [] }, { declarations: [b] = [] }) => {
      return fileOf(a!).localeCompare(fileOf(b!), 'en') || a!.pos - b!.pos;
    });
}

/** The types of the package's declaration files, because an export may mention a type that isn't exported itself. */
const declaredTypes = program
  .getSourceFiles()
  .filter(isOwn)
  .flatMap((source) => checker.getSymbolAtLocation(source) ?? [])
  .concat(checker.resolveName('ZootropeDesign', undefined, ts.SymbolFlags.Namespace, false)!)
  .flatMap((module) => checker.getExportsOfModule(module).map(resolved))
  .filter(({ flags }) => flags & ts.SymbolFlags.Type);

/**
 * @param name an export, a type or one of their members, such as `ZooKeeper.create`.
 * @param page the page that lists it. If several entry points have the name, that page's own wins.
 */
export function symbolNamed(name: string, page: string): ts.Symbol | undefined {
  const [first = '', member] = name.split('.');
  const own = apis.filter(({ pages }) => pages.includes(page));
  const isDesign = own.some(({ entry }) => entry === 'zootrope/design');
  const types = declaredTypes.filter(
    (type) =>
      type.name === first && /zootrope-design/.test(type.declarations![0]!.getSourceFile().fileName) === isDesign,
  );
  const exported = own.map(({ names }) => names.get(first)).find(Boolean);
  if (!exported && new Set(types).size > 1) throw new Error(`${page}: the package has several types named ${first}`);
  const owner = exported ?? types[0];
  return owner && member ? membersOf(typeOf(owner)).find((symbol) => symbol.name === member) : owner;
}
