/** `machine: ./order.ts` in a fence. Only Node reads files, so the element has no such reader. */
import type { PlacedDiagram } from '../../pictures/statechart/diagram.ts';
import { loadPlacedDiagram } from '../own-machine/load-diagram.ts';
import { isJson, type MachineFile } from '../../embedding/fence/machine-file.ts';
import { projectFile } from '../own-machine/project-file.ts';
import { UsageError } from '../../text/usage-error.ts';

interface MachineAccess {
  runModules?: boolean | undefined;
  /** Gets the real path of each file before it is read, so that a dev server can watch it. */
  onFile?: ((file: string) => void) | undefined;
}

/** @param page the file that has the fence. @returns a reader that throws a UsageError. */
export function machineReader(
  page: string,
  { runModules, onFile }: MachineAccess,
): (named: MachineFile) => PlacedDiagram {
  return ({ file: name, exportName }) => {
    const file = projectFile(page, name);
    // The real path decides, since a link named order.json may lead to a module.
    if (runModules !== true && !isJson(file))
      throw new UsageError(
        `drawing ${name} runs its code; allow that with the plugin's option "runModules: true", the flag --run-modules, or in mkdocs.yml "extra: { zootrope_run_modules: true }"`,
      );
    onFile?.(file);
    return loadPlacedDiagram({ file, name, exportName });
  };
}
