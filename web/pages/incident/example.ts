import type { IncidentView } from './answer.ts';
import type { FileSelection } from './dropped.ts';

/** A real incident, for readers who have no files of their own. */
export interface ExampleIncident {
  files: readonly { name: string; base64: string }[];
  incident: IncidentView;
}

export function exampleFiles({ files }: ExampleIncident): FileSelection {
  const dropped = files.map(({ name, base64 }) => {
    const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
    return { name, blob: new Blob([bytes]) };
  });
  return { files: dropped, names: [...new Set(files.map(({ name }) => name.split('/')[0]!))], isExample: true };
}
