import { mount } from 'svelte';
import { cards } from 'zootrope:lessons';
import type { FileSelection } from '../incident/file-selection.ts';
import { findLessons } from '../incident/find-lessons.ts';
import IncidentPage from '../incident/IncidentPage.svelte';
import { handOver } from '../trace/hand-over.ts';
import { runTraceIn } from '../trace/run-trace-in.ts';

export async function openDropped(dropped: FileSelection): Promise<void> {
  const trace = await runTraceIn(dropped);
  if (trace) await handOver(trace);
  else becomeIncident(dropped);
}

/** Turns the home page into `incident.html` without loading it: dropped files can't be passed to another page without copying them. */
function becomeIncident(dropped: FileSelection): void {
  history.pushState(null, '', './incident.html');
  document.title = 'What happened to our lock? · Zootrope';
  const { pathname } = location;
  addEventListener('popstate', () => location.pathname !== pathname && location.reload());
  const target = document.createElement('main');
  document.querySelector('main')!.replaceWith(target);
  mount(IncidentPage, { target, props: { findLessons, lessons: cards, dropped } });
}
