/** The numbers of a text that stand under the names of its figure, so that the picture needs no caption. */
import type { Lane } from '../../../../pictures/timeline/timeline.ts';
import { counted } from '../../../../text/count.ts';
import { formatDuration } from '../../../../text/duration.ts';
import type { Action } from '../../parse/actions.ts';
import { allActions, effortOf, findAction, type Participant, type Participants, topicOf } from '../participants.ts';
import { serviceAddress, type Setup } from '../setup.ts';

/** More lines would reach the next lane. */
const mostSettings = 2;

export function withSettings(lane: Lane, participants: Participants, setup: Setup): Lane {
  const settings = (lane.settings ?? settingsOf(lane.id, participants, setup)).slice(0, mostSettings);
  return settings.length > 0 ? { ...lane, settings } : lane;
}

/** @returns the settings of a sequence diagram's column that its arrows may not show: timeouts, quotas and TTLs. */
export function limitsOf(id: string, participants: Participants, setup: Setup): string[] {
  const client = participants.clients.find(({ name }) => name === id);
  if (!client) return settingsOf(id, participants, setup);
  const limit = findAction(client.actions, 'giveUp');
  return limit ? settingsFor({ ...client, actions: [client.actions[0]!, limit] }).slice(-1) : [];
}

function settingsOf(
  id: string,
  { clients, resources, checks }: Participants,
  { termMs, holds, paths }: Setup,
): string[] {
  if (id === 'service') return allActions(resources).flatMap((action) => limitSetting(action) ?? []);
  if (id === 'lock') return ['on ZooKeeper'];
  if (id === serviceAddress)
    return termMs === undefined ? [] : [`${formatDuration(termMs)} ${holds === 'election' ? 'lease' : 'TTL'}`];
  if (id === 'resource') return storeSettings(clients, checks, paths?.length === 0);
  const client = id === 'all/calls' && clients.length === 1 ? clients[0] : clients.find(({ name }) => name === id);
  return client ? settingsFor(client) : [];
}

function storeSettings(clients: readonly Participant[], checks: boolean, isUnguarded: boolean): string[] {
  const [everyMs, another] = new Set(clients.map(({ actions }) => findAction(actions, 'write')?.everyMs));
  return [
    ...(checks ? ['checks tokens'] : isUnguarded ? ['no lock'] : []),
    ...(everyMs !== undefined && another === undefined ? [`written every ${formatDuration(everyMs)}`] : []),
  ];
}

function settingsFor(client: Participant): string[] {
  const { actions } = client;
  const isCaller = ['call', 'pay'].includes(topicOf(client)!);
  // With several stretches of work, no single number describes it.
  const single = actions.filter((action) => actions.every((other) => other === action || other.does !== action.does));
  return single.flatMap(
    (action) => (isCaller ? callerSetting(action) : holderSetting(action, effortOf(client).workMs)) ?? [],
  );
}

/** @param workMs of all its rounds. */
function holderSetting(action: Action, workMs: number): string | undefined {
  switch (action.does) {
    case 'work':
      return `works ${workMs > action.ms ? `${Math.round(workMs / action.ms)} × ` : ''}${formatDuration(action.ms)}`;
    case 'renew':
      return action.everyMs === undefined ? 'renews it' : `renews every ${formatDuration(action.everyMs)}`;
    case 'giveUp':
      return `waits up to ${formatDuration(action.ms)}`;
    case 'register':
      return action.again ? 'registers again' : undefined;
    case 'stepDown':
      return `${formatDuration(action.ms)} terms`;
    default:
      return undefined;
  }
}

function callerSetting(action: Action): string | undefined {
  switch (action.does) {
    case 'call':
      return action.everyMs === undefined ? undefined : rateText(action.everyMs);
    case 'giveUp':
      return `${formatDuration(action.ms)} timeout`;
    case 'backOff':
      return `backoff from ${formatDuration(action.ms)}`;
    case 'try':
      return Number.isFinite(action.times) && action.times > 1 ? `up to ${action.times} tries` : undefined;
    default:
      return undefined;
  }
}

function limitSetting(action: Action): string | undefined {
  if (action.does === 'serve') return `${counted(action.count, 'calls')} at a time`;
  if (action.does !== 'allow') return undefined;
  const period = { 1000: 'a second', 60_000: 'a minute' }[action.perMs] ?? `in ${formatDuration(action.perMs)}`;
  return `${counted(action.count, 'calls')} ${period}`;
}

function rateText(everyMs: number): string {
  if (everyMs > 1000) return `one every ${formatDuration(everyMs)}`;
  const perMinute = Math.round(60_000 / everyMs);
  return perMinute % 60 === 0 || perMinute > 300 ? `${Math.round(1000 / everyMs)} a second` : `${perMinute} a minute`;
}
