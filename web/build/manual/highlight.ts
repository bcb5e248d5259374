import { createHighlighterCoreSync, type HighlighterCore, type ThemeRegistration } from '@shikijs/core';
import { createJavaScriptRegexEngine } from '@shikijs/engine-javascript';
import css from '@shikijs/langs/css';
import html from '@shikijs/langs/html';
import java from '@shikijs/langs/java';
import json from '@shikijs/langs/json';
import markdown from '@shikijs/langs/markdown';
import powershell from '@shikijs/langs/powershell';
import python from '@shikijs/langs/python';
import shell from '@shikijs/langs/shellscript';
import typescript from '@shikijs/langs/typescript';
import yaml from '@shikijs/langs/yaml';
import { escaped } from '../../../core/text/escaped.ts';
import { cached } from '../generator/cache.ts';

/** Only what stands out in a text: comments, quantities, znodes, settings and the claim. */
const sentences = {
  name: 'zootrope',
  scopeName: 'source.zootrope',
  repository: {},
  patterns: [
    { name: 'comment', match: String.raw`(?<!\S)#.*` },
    { name: 'string', match: String.raw`"[^"]*"|(?<!\S)/[\w/-]+` },
    { name: 'constant', match: String.raw`\b\d+(\.\d+)?( ?(ms|s|min|h)\b| ?%|\b)` },
    { name: 'keyword', match: String.raw`^(expect\b|[a-z]+(?=: ))` },
  ],
};

/** By the class that web/pages/manual/code.css colours. A later, more specific scope wins. */
const scopes: Readonly<Record<string, string[]>> = {
  c: ['comment', 'punctuation.definition.comment'],
  k: ['keyword', 'storage', 'keyword.operator.new', 'keyword.operator.expression', 'entity.name.tag', 'markup.heading'],
  s: ['string', 'markup.inline.raw'],
  n: ['constant', 'support.type', 'entity.name.type', 'entity.other.attribute-name'],
  f: ['entity.name.function', 'support.function', 'entity.name.command'],
  plain: ['keyword.operator', 'storage.type.function.arrow', 'meta.template.expression', 'string.unquoted'],
};

/** Its colours are names of classes, which are shorter than inline styles, and serve both light and dark. */
const theme: ThemeRegistration = {
  name: 'classes',
  fg: 'plain',
  bg: 'plain',
  settings: Object.entries(scopes).map(([foreground, scope]) => ({ scope, settings: { foreground } })),
};

/** Each grammar takes a while to compile, so TypeScript's reads JavaScript too. */
const langAlias = { js: 'typescript', mjs: 'typescript', javascript: 'typescript', jsonc: 'json', mdx: 'markdown' };

let highlighter: HighlighterCore | undefined;

/** @returns the HTML of each line. Code in a language that we have no grammar for stays plain. */
export function highlightedLines(code: string, language: string): string[] {
  return cached(['highlighted', code, language], undefined, () => {
    highlighter ??= createHighlighterCoreSync({
      engine: createJavaScriptRegexEngine(),
      langs: [css, html, java, json, markdown, powershell, python, shell, typescript, yaml, sentences],
      langAlias,
      themes: [theme],
    });
    const lang = highlighter.getLoadedLanguages().includes(language) ? language : 'text';
    // With a time limit, a busy machine would build other pages.
    return highlighter.codeToTokensBase(code, { lang, theme: 'classes', tokenizeTimeLimit: 0 }).map(lineHtml);
  });
}

function lineHtml(tokens: readonly { content: string; color?: string }[]): string {
  const spans = tokens.map(({ content, color = 'plain' }) =>
    color === 'plain' ? escaped(content) : `<span class="${color}">${escaped(content)}</span>`,
  );
  return spans.join('');
}
