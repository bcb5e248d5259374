import { posix } from 'node:path';
import type { Plugin } from 'vite';

const note =
  '<p role=alert style="margin:0;padding:16px;border-bottom:1px solid;font:17px/1.4 sans-serif">' +
  'This page needs a web server. Run <code>npx zootrope site</code>, or <code>npm start</code> in a checkout, ' +
  'and open the address it prints.</p>';

/** For the head of every page. Inline, because browsers load no module for a page that is opened as a file. */
export const openedAsFile = `<script>if(location.protocol=='file:')addEventListener('DOMContentLoaded',()=>document.body.insertAdjacentHTML('afterbegin','${note}'))</script>`;

const icon =
  "%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E%3Ccircle cx='8' cy='8' r='6' fill='none' stroke='%23e69f00' stroke-width='2.5'/%3E%3Ccircle cx='8' cy='8' r='2.5' fill='%23009e73'/%3E%3C/svg%3E";

/** What every page has in its head. */
export const site = `<meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <link rel="icon" href="data:image/svg+xml,${icon}" />
    <script>
      // Before anything is painted: the theme that the reader chose, if any.
      try {
        const theme = localStorage.getItem('zootrope:theme');
        if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
      } catch {}
    </script>
    ${openedAsFile}
    <link rel="preload" as="font" type="font/woff2" href="./style/fonts/serif.woff2" crossorigin />
    <link rel="preload" as="font" type="font/woff2" href="./style/fonts/sans.woff2" crossorigin />
    <link rel="stylesheet" href="./style/tokens.css" />
    <link rel="stylesheet" href="./style/fonts.css" />
    <script type="module" src="./site/main.ts"></script>`;

export const header = `<header>
      <a class="name" href="./">Zootrope</a>
      <nav aria-label="Site">
        <a href="./">All lessons</a>
        <button type="button" id="search">Search</button>
        <button type="button" id="theme"><span class="to-dark">Dark</span><span class="to-light">Light</span></button>
      </nav>
    </header>`;

/**
 * Writes the styles of every page into it, so that it can paint without waiting for another file. The file stays: parts that are
 * loaded later ask for the styles of those that load them.
 */
export function inlineStyles(): Plugin {
  return {
    name: 'zootrope:inline-styles',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler: (html, { bundle = {} }) =>
        html.replace(/<link rel="stylesheet"[^>]*href="\.\/([^"]+)"[^>]*>/g, (link, file: string) => {
          const output = bundle[file];
          if (output?.type !== 'asset') return link;
          // Fonts stand beside the file, which is no longer where their names are read.
          const styles = String(output.source).replaceAll('url(./', `url(./${posix.dirname(file)}/`);
          return `<style>${styles.trim()}</style>`;
        }),
    },
  };
}
