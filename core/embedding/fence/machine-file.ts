export interface MachineFile {
  file: string;
  exportName: string | undefined;
}

/** @returns the parts of `FILE[#EXPORT]`, or undefined for the name of one of our machines, which has no extension. */
export function machineFile(machine = ''): MachineFile | undefined {
  const [, file, exportName] = /^(.*\.\w+|\.{0,2}\/[^#]*)(?:#(.+))?$/.exec(machine) ?? [];
  return file === undefined ? undefined : { file, exportName };
}

/** Any other file is imported, which runs its code. */
export const isJson = (file: string): boolean => /\.json$/i.test(file);
