import { rolldown, type InputOptions } from 'rolldown';

/** @returns the minified bundle of a program that imports only this name from the module at an absolute path. */
export async function bundleOf(path: string, name: string, options: InputOptions = {}): Promise<string> {
  const program = {
    name: 'program',
    resolveId: { filter: { id: /^program$/ }, handler: (id: string) => id },
    load: { filter: { id: /^program$/ }, handler: () => `export { ${name} } from ${JSON.stringify(path)};` },
  };
  const build = await rolldown({ input: 'program', platform: 'node', plugins: [program], ...options });
  const { output } = await build.generate({ minify: true });
  await build.close();
  return output[0].code;
}
