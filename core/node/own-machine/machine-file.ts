/** @returns the parts of `--machine FILE[#EXPORT]`, or undefined for the name of one of our machines, which has no extension. */
export function machineFile(machine = ''): { file: string; exportName: string | undefined } | undefined {
  const [, file, exportName] = /^(.*\.\w+|\.{0,2}\/[^#]*)(?:#(.+))?$/.exec(machine) ?? [];
  return file === undefined ? undefined : { file, exportName };
}
