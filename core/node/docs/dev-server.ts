/** Which tool has loaded a plugin. NODE_ENV doesn't tell, because a shell or a CI job may set it for any build. */

/** @returns the arguments of this process, if it is that tool's command. */
export function wordsAfter(tool: string): string[] | undefined {
  const [, program = '', ...words] = process.argv;
  return new RegExp(`(^|[\\\\/])${tool}(\\.m?js)?$`).test(program) ? words : undefined;
}

/** Whether the process is known to show pages to their author, and to publish none. */
export function isDevServer(): boolean {
  return (
    wordsAfter('astro')?.find((word) => ['dev', 'build', 'sync', 'check'].includes(word)) === 'dev' ||
    wordsAfter('docusaurus')?.[0] === 'start' ||
    // Without a command, VitePress serves.
    wordsAfter('vitepress')?.includes('build') === false ||
    ['serve', 'watch'].includes(process.env['ELEVENTY_RUN_MODE'] ?? '')
  );
}
