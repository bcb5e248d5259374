import type { Figure } from '../frame/figure/figure.ts';
import { accountOf } from './account.ts';
import { incidentFigure, type FigureWindow, incidentWindow } from './figure.ts';
import type { ServerHistory } from './read-history.ts';
import { dayOf } from './time-text.ts';
import type { NamedIncident } from './told.ts';

/** An incident's figure, and what it takes to show it. */
export interface IncidentDrawing {
  figure: Figure;
  title: string;
  /** In which it is easy to read, in pixels. */
  height: number;
  /** Its end, by the ensemble's clock. */
  toMs: number;
}

export function drawIncident(named: NamedIncident, read: ServerHistory): IncidentDrawing {
  const { incident } = named;
  const { shownMs = (ms: number) => ms } = read;
  const view = viewOf(named, read);
  const { fromMs, toMs } = view;
  const before = figureNarration(named, read).filter(({ atMs }) => atMs < fromMs);
  const told = [...before, ...accountOf(incident, view)].map(({ atMs, text }) => ({ atMs: atMs - fromMs, text }));
  const figure = { ...incidentFigure(incident, view), startedAtMs: shownMs(fromMs), told };
  const title = `${incident.path}, ${dayOf(shownMs(incident.lost?.toMs ?? toMs))}`;
  return { figure, toMs, title, height: 70 + 72 * figure.lanes.length };
}

/** From when one of the sessions involved got the lock until the other no longer had it; or else everything worth a look. */
export function figureNarration(told: NamedIncident, read: ServerHistory): Figure['told'] {
  const { incident, late } = told;
  const { lost, heir, line } = incident;
  const view = viewOf(told, read);
  if (!lost) return accountOf(incident, view);
  const ephemerals = [lost, ...(heir ? [heir] : [])].map(({ ephemeral }) => ephemeral);
  return accountOf(
    { ...incident, line: { ...line, ephemerals } },
    {
      ...view,
      fromMs: Math.max(lost.ephemeral.fromMs, read.fromMs),
      toMs: Math.max(heir?.fromMs ?? 0, late?.believesUntilMs ?? 0, lost.toMs),
    },
  );
}

/** What is worth a look, and what is known about it. */
function viewOf({ incident, nameOf, late }: NamedIncident, read: ServerHistory): FigureWindow {
  const { gaps, unconfirmedFromMs, toldBy, outages } = read;
  return {
    ...incidentWindow(incident, read, late),
    gaps,
    nameOf,
    ...(unconfirmedFromMs !== undefined && { unconfirmedFromMs }),
    ...(late && { late }),
    ...(outages && { outages }),
    ...(toldBy && { toldBy }),
  };
}
