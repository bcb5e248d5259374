/** jiti knows only the legacy decorators, so the project's own TypeScript compiles the standard ones first. */
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import type * as TypeScript from 'typescript';

type Compiler = typeof TypeScript;

/** TypeScript is slow to load. This skips the `@` of a package's name, and that of most documentation comments. */
const mayHaveDecorator = /(?<![*'"`\w] ?)@[\w$(]|\b(?:export|default) @|\baccessor\s/;

/** @returns the source unchanged unless it has standard decorators, and the project has a compiler for them. */
export function compileDecorators(source: string, file: string): string {
  const ts = /\.[cm]?tsx?$/.test(file) && mayHaveDecorator.test(source) ? compilerFor(file) : undefined;
  if (!ts) return source;
  const isDecoration = (node: TypeScript.Node): boolean | undefined =>
    ts.isDecorator(node) || ts.isAutoAccessorPropertyDeclaration(node) || ts.forEachChild(node, isDecoration);
  if (!isDecoration(ts.createSourceFile(file, source, ts.ScriptTarget.Latest))) return source;
  const config = ts.findConfigFile(dirname(file), (path) => ts.sys.fileExists(path));
  if (config !== undefined && hasLegacyDecorators(ts, config, new Set())) return source;
  const compilerOptions = { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext, jsx: ts.JsxEmit.Preserve };
  return ts.transpileModule(source, { fileName: file, compilerOptions }).outputText;
}

/** Version 4 has no standard decorators, and version 7 can't be called as a library. */
function compilerFor(file: string): Compiler | undefined {
  try {
    const ts = createRequire(file)('typescript') as Compiler;
    return /^[56]\./.test(ts.version) ? ts : undefined;
  } catch {
    return undefined;
  }
}

/** Follows references too, because a `tsconfig.json` such as Vite's has its settings only there. */
function hasLegacyDecorators(ts: Compiler, config: string, seen: Set<string>): boolean {
  if (seen.has(config)) return false;
  seen.add(config);
  const host = { ...ts.sys, readDirectory: () => [], onUnRecoverableConfigFileDiagnostic: () => undefined };
  const { options, projectReferences = [] } = ts.getParsedCommandLineOfConfigFile(config, undefined, host) ?? {};
  return (
    options?.experimentalDecorators ??
    projectReferences.some((reference) => hasLegacyDecorators(ts, ts.resolveProjectReferencePath(reference), seen))
  );
}
