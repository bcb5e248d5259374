import { presets } from '../../../core/machines/lock-service/presets.ts';
import type { LockRules } from '../../../core/machines/lock-service/rules.ts';
import { awayMs, fateCell, nextCell, withTermAfter } from '../../../lessons/extras/services/cells.ts';
import { type ClientNote, clientNotes, rulesOf } from '../../../lessons/extras/services/client-notes.ts';
import {
  type TrialRuns,
  runsIn,
  type ClientId,
  trialText,
  type TrialId,
} from '../../../lessons/extras/services/trials.ts';
import { serviceNotes } from '../../../lessons/extras/services/service-notes.ts';
import { sources } from '../../../lessons/extras/services/sources.ts';
import { isMeasured, type SourcedStatement } from '../../../lessons/extras/services/statements.ts';
import { type HtmlContent, type Markup, markup } from '../../html.ts';

/** The trials on real servers. */
export interface Measured {
  method: { date: string; machine: string; versions: Record<string, string> };
  runs: TrialRuns[];
}

export const offered = Object.entries(clientNotes) as [ClientId, ClientNote][];

export function factHtml(statement: SourcedStatement, client: ClientId): Markup {
  const { text, from } = statement;
  const words = text.split('`').map((part, at) => (at % 2 === 1 ? markup`<code>${part}</code>` : part));
  if (isMeasured(statement, client)) return markup`${words} <span class="from">measured</span>`;
  if (from === undefined) return markup`${words}`;
  const [name, href] = sources[from];
  return markup`${words} <a class="from" href="${href}">${name}</a>`;
}

/** @returns the address of a trial's run. */
export function runHref(client: ClientId, trial: TrialId): string {
  return `./write.html#${new URLSearchParams({ text: trialText(client, trial)! }).toString()}`;
}

export function pickerHtml(): Markup[] {
  return serviceNotes.map(({ name }) => {
    const clients = offered.filter(([, { service }]) => service === name);
    const items = clients.map(([id, note]) => markup`<li><a href="#${id}">${note.name}</a></li>`);
    return markup`<div><h3>${name}</h3><ul>${items}</ul></div>`;
  });
}

/** @returns what an outage does to the lock. A ZooKeeper that comes back gives every session its whole timeout. */
export function afterOf(client: ClientId): LockRules['after'] {
  if (client !== 'kazoo' && client !== 'curator') return presets[client].after;
  return { restart: 'startsAgain', crash: 'startsAgain', failover: 'startsAgain', staleFailover: 'startsAgain' };
}

const watched = {
  clock: 'watches a clock: it ends when its time is up, whatever Ana is doing',
  thread: 'watches a thread in Ana’s program: it’s hers as long as that thread renews it',
  connection: 'watches Ana’s connection: it’s hers as long as that stays open',
};

function watchedBy(client: ClientId): string {
  const { watches, termMs } = rulesOf(client);
  if (watches === 'clock' && !termMs) return 'has no time limit, so it watches nothing';
  return watched[watches] + (watches === 'connection' && termMs ? ' and isn’t idle for too long' : '');
}

function timeoutOf(client: ClientId): string {
  const { termMs } = rulesOf(client);
  return termMs ? ` Here its timeout is ${termMs / 1000} s.` : '';
}

/** A card for each client. The page shows the selected one. */
export function summariesHtml(simulated: readonly TrialRuns[]): Markup[] {
  return offered.map(
    ([client, { service, name, surprise }]) => markup`<div class="summary" id="${client}" data-client="${client}">
      <h3>${service}: ${name}</h3>
      <p>This lock ${watchedBy(client)}.${timeoutOf(client)} ${factHtml(surprise, client)}</p>
      <dl>${outcomesOf(simulated, client).map(([about, outcome]) => markup`<dt>${about}</dt><dd>${outcome}.</dd>`)}</dl>
      <p><b>What to do:</b> ${remedyOf(client)}. <a href="./which-lock.html#9">See how</a>.</p>
    </div>`,
  );
}

function outcomesOf(simulated: readonly TrialRuns[], client: ClientId): [about: string, outcome: HtmlContent][] {
  const of = (trial: TrialId) => runsIn(simulated, client, trial)!;
  const link = (trial: TrialId, text: string) => markup`<a href="${runHref(client, trial)}">${text}</a>`;
  const gets = (trial: TrialId) => {
    const { value, says } = nextCell(of(trial), trial);
    if (value === 'never') return link(trial, 'Bo never gets it');
    return link(trial, `Bo gets it ${value === 'later' ? `after ${says.replace('–', ' to ')}` : says}`);
  };
  const isTaken = of('frozen').nextMs.some((ms) => ms !== null && ms < awayMs);
  const fate = withTermAfter(fateCell(of('crash'), of('hung')), 'crash', afterOf(client));
  const isKept = fate.value === 'kept';
  const crash = link('crash', isKept ? 'The lock survives a short outage' : 'The lock is lost while she still works');
  return [
    ['Killed', gets('killed')],
    ['Stopped (SIGTERM)', gets('stopped')],
    ['Hung', gets('hung')],
    [`Frozen for ${awayMs / 1000} s`, [gets('frozen'), isTaken && '. She wakes up believing it’s still hers']],
    [
      client.startsWith('redlock') ? 'Most servers crash' : 'Server crash',
      [crash, fate.more && `, and its ${fate.more}`, crashLimitOf(client)],
    ],
  ];
}

/** @returns the conditions under which a crash ends differently than in the trial. */
function crashLimitOf(client: ClientId): string {
  if (clientNotes[client].service === 'Redis') return ', unless Redis has an append-only file';
  const triesMs = client === 'client-go' || client === 'client-go-release' ? presets[client].triesMs : undefined;
  return triesMs ? `. She gives it up when renewing has failed for ${triesMs / 1000} s` : '';
}

function remedyOf(client: ClientId): string {
  const { watches, termMs } = rulesOf(client);
  const againstLateWrites =
    watches === 'connection'
      ? 'write on the connection that holds the lock. Anywhere else, make a late write harmless'
      : 'expect a late write, and have the place she writes to refuse it';
  const outlastsHang = watches === 'thread' || termMs === undefined;
  return againstLateWrites + (outlastsHang ? '. Give the work a timeout' : '');
}

export function servicesHtml(): Markup[] {
  return serviceNotes.map(
    ({ name, usual, best, advice }) => markup`<div>
      <h3>${name}</h3>
      <p>${best.text} <a class="from" href="${runHref(usual, best.trialId)}">see the run</a></p>
      <ul>${advice.map((fact) => markup`<li>${factHtml(fact, fact.client ?? usual)}</li>`)}</ul>
    </div>`,
  );
}

export function methodHtml({ method: { date, machine, versions } }: Measured): Markup {
  const software = Object.entries(versions).map(([name, version]) => `${name} ${version}`);
  return markup`<p>The maps and the bold entries are simulated. What links to a source was read there, not measured. A note with neither a link nor “measured” is our own reasoning.</p>
    <p>“Real” and “measured” mean that this client, with these settings, met this fault on real servers (${date}; ${machine}): ${software.join(', ')}. client-go ran against a small store in place of the API server. Redisson was not run. <a href="./manual-fidelity-others.html#lock-services">How close the simulation is</a>.</p>`;
}
