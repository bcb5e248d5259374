/** Asks TypeScript's language service, as an editor does, in a project that has the package in its node_modules. */
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import ts from 'typescript';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { designNames } from '../../../machines/program/design-protocol.ts';
import { callZootrope } from '../../../node/fixtures/call-zootrope.ts';

const root = join(import.meta.dirname, '../../../..');
const types = 'core/authoring/design/types/zootrope-design.d.ts';
const registry = ts.createDocumentRegistry();
const declarations = `/// <reference types="zootrope/design" />
const redis = store('Redis');
const db = participant('DB', { left: 1, read() { return this.left; } });
`;

let project = '';
let config: ts.ParsedCommandLine;
beforeAll(() => {
  project = realpathSync(mkdtempSync(join(tmpdir(), 'zootrope-types-')));
  for (const file of ['package.json', types]) cpSync(join(root, file), join(project, 'node_modules/zootrope', file));
  for (const folder of ['docs/examples/designs', 'docs/examples/editor', 'core/authoring/design/types/fixtures'])
    cpSync(join(root, folder), project, { recursive: true });
  const file = join(project, 'jsconfig.json');
  config = ts.parseJsonConfigFileContent(ts.readConfigFile(file, ts.sys.readFile).config, ts.sys, project, {}, file);
});
afterAll(() => rmSync(project, { recursive: true }));

/** An editor's options for a file that belongs to no project. They include the DOM. */
const withoutConfig = { allowJs: true, module: ts.ModuleKind.Preserve, target: ts.ScriptTarget.ES2022 };

function editorOf(files: string[], options: ts.CompilerOptions): ts.LanguageService {
  const host: ts.LanguageServiceHost = {
    readFile: ts.sys.readFile,
    fileExists: ts.sys.fileExists,
    getCompilationSettings: () => options,
    getCurrentDirectory: () => project,
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    getScriptFileNames: () => files,
    getScriptSnapshot: (file) => ts.ScriptSnapshot.fromString(readFileSync(file, 'utf8')),
    getScriptVersion: () => '1',
  };
  return ts.createLanguageService(host, registry);
}

let drafts = 0;
function draftOf(code: string): string {
  const file = join(project, `draft-${++drafts}.js`);
  writeFileSync(file, declarations + code);
  return file;
}

function errorsIn(editor: ts.LanguageService, file: string): string[] {
  return editor
    .getSemanticDiagnostics(file)
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '));
}

test('the package ships the types', () => {
  expect(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))).toMatchObject({
    files: expect.arrayContaining([types]),
  });
});

test('the gallery’s designs, and one with every name, check side by side', () => {
  const editor = editorOf(config.fileNames, config.options);
  expect(config.fileNames.length).toBeGreaterThan(6);
  for (const file of config.fileNames) expect.soft(errorsIn(editor, file), file).toEqual([]);
});

test.each(['strict.ts', 'results.ts'])('the design %s checks with strict', (name) => {
  const file = join(project, name);
  expect(errorsIn(editorOf([file], { ...config.options, strict: true }), file)).toEqual([]);
});

test('each call returns what its type says', async () => {
  const { exit, stdout } = await callZootrope('run', join(project, 'results.ts'), '--json');
  expect(JSON.parse(stdout)).toMatchObject({ expect: [true, true], mistakes: [], untested: [], findings: [] });
  expect(exit).toBe(0);
});

test.each([
  [`redis.set('k', 1, { expires: 5 })`, 'expires'],
  [`retry({ attempts: 3 }, () => db.read())`, 'attempts'],
  [`fault.kill(db, { restart: '1s' })`, 'restart'],
  [`claim.never('No', () => true)`, 'never'],
  [`db.read() + 1`, 'Call<number>'],
  [`zookeeper().lock('/a', { timeout: 5 })`, 'timeout'],
  [`zookeeper().sessionId === 0`, 'no overlap'],
  [`quiet(() => 1).then(() => {})`, 'then'],
  [`participant('A', { n: 0, go() { this.n.push(1); } })`, 'push'],
])('%s is an error', (code, culprit) => {
  const file = draftOf(code);
  expect(errorsIn(editorOf([file], config.options), file)).toEqual([expect.stringContaining(culprit)]);
});

test.each([
  ['runU|', 'runUntil'],
  ['db.read().|', 'label'],
  ['redis.|', 'incr'],
  [`redis.set('k', 1, { | })`, 'ifAbsent'],
  [`participant('A', { | })`, 'onRestart'],
  [`store('S', { take() { this.| } })`, 'set'],
  ['at(0, db, (me) => me.|)', 'status'],
  ['note.|', 'good'],
])('the reference line alone completes %s with %s, and explains it', (code, name) => {
  const file = draftOf(code.replace('|', ''));
  const position = declarations.length + code.indexOf('|');
  const editor = editorOf([file], withoutConfig);
  const details = editor.getCompletionEntryDetails(file, position, name, {}, undefined, {}, undefined);
  expect(ts.displayPartsToString(details?.documentation)).not.toBe('');
});

test('the globals are the engine’s, each is explained, and none clashes with the DOM', () => {
  const editor = editorOf([draftOf('')], withoutConfig);
  const installed = join(project, 'node_modules/zootrope', types);
  const source = editor.getProgram()!.getSourceFile(installed)!;
  const checker = editor.getProgram()!.getTypeChecker();
  const globals = checker
    .getSymbolsInScope(source, ts.SymbolFlags.Value)
    .filter((symbol) => symbol.declarations?.some((node) => node.getSourceFile() === source));
  expect(globals.map(({ name }) => name).sort()).toEqual([...designNames, 'setTimeout', 'setInterval'].sort());
  for (const symbol of globals) expect(symbol.getDocumentationComment(checker), symbol.name).not.toEqual([]);
  expect(errorsIn(editor, installed)).toEqual([]);
});
