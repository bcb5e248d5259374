/** Which of the documentation tools' sites CI builds: those that a change can break. */

/** By the beginning of a path. A tool's folder in e2e/docs-tools may have a suffix, such as the version of an older release. */
const plugins: Readonly<Record<string, readonly string[]>> = {
  astro: ['core/node/remark.ts', 'core/node/satteri.ts', 'core/node/docs/astro/'],
  docusaurus: ['core/node/remark.ts', 'core/node/docs/docusaurus/'],
  mkdocs: ['core/node/mkdocs_hook.py', 'core/node/docs/mkdocs-process.ts'],
  vitepress: ['core/node/markdown-it.ts'],
};

/** What all plugins share: finding and drawing fences, a figure's markup and script, and the sites' common tests. */
const sharedCode = /^(core\/node\/docs\/|core\/embedding\/|core\/pictures\/shapes\/in-page|e2e\/docs-tools\/[^/]+$)/;

/** @param tests the sites' test files. */
export function selectSites(tests: readonly string[], changed: readonly string[]): string[] {
  const sources = changed.filter((file) => !/^core\/.*(\.test\.ts$|\/fixtures\/)/.test(file));
  const isIn = (paths: readonly string[]) => (file: string) => paths.some((path) => file.startsWith(path));
  const isOfOnePlugin = isIn(Object.values(plugins).flat());
  const hasSharedChange = sources.some((file) => sharedCode.test(file) && !isOfOnePlugin(file));
  return tests.filter((test) => {
    const [folder, tool] = /^e2e\/docs-tools\/([a-z]+)[^/]*\//.exec(test)!;
    const plugin = plugins[tool!];
    if (!plugin) throw new Error(`e2e/suite/select-sites.ts doesn't say which plugin ${folder} tests`);
    return hasSharedChange || sources.some(isIn([folder, ...plugin]));
  });
}
