import type { Atlas } from '../../../lessons/kit/map/atlas.ts';
import { onMap, type MapPoint } from '../../../lessons/kit/map/danger-map.ts';

/** The selected remedy and spot. */
export interface MapSelection extends MapPoint {
  sheet: string;
}

/** @param hash as `formatPlace` writes it. Missing or invalid parts default to the story's run. */
export function parsePlace(hash: string, atlas: Atlas): MapSelection {
  const [id = '', query = ''] = hash.replace(/^#?\/?/, '').split('?');
  const asked = new URLSearchParams(query);
  const { told, sheets, begins, lasts } = atlas;
  const timeIn = (knob: string, usual: number) =>
    /^\d+$/.test(asked.get(knob) ?? '') ? Number(asked.get(knob)) : usual;
  const spot = { beginsMs: timeIn(begins[0], told.beginsMs), lastsMs: timeIn(lasts[0], told.lastsMs) };
  return { sheet: (sheets.find((sheet) => sheet.id === id) ?? sheets[0]!).id, ...onMap(atlas, spot) };
}

/**
 * @returns `#/long-session?silentFromMs=2000&silenceMs=20000`, with the same knob names as in other links. A reader's
 * text is appended, where `textIn` finds it.
 */
export function formatPlace({ sheet, beginsMs, lastsMs }: MapSelection, { begins, lasts, sheets }: Atlas): string {
  const { text } = sheets[0]!;
  const own = text === undefined ? '' : `&${new URLSearchParams({ text }).toString()}`;
  return `#/${sheet}?${begins[0]}=${beginsMs}&${lasts[0]}=${lastsMs}${own}`;
}
