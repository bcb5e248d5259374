/** Which trials can be run on real servers. */
import { presets, type PresetId } from '../../core/machines/lock-service/presets.ts';
import { trialText, trialIds, type TrialId } from '../../lessons/extras/services/trials.ts';

/** `etcd-command` is `etcdctl lock NAME COMMAND`: the preset `etcd`, with a program that doesn't listen. */
export type RealClient = PresetId | 'etcd-command';

export interface Case {
  client: RealClient;
  trouble: TrialId;
}

/** The servers that a client needs. */
export type Kind = 'redis' | 'redlock' | 'etcd' | 'postgres';

export function kindOf(client: RealClient): Kind {
  if (client.startsWith('pg-')) return 'postgres';
  if (client.startsWith('etcd')) return 'etcd';
  return client.startsWith('redlock') ? 'redlock' : 'redis';
}

export const presetOf = (client: RealClient): PresetId => (client === 'etcd-command' ? 'etcd' : client);

function canRun(client: PresetId, trouble: TrialId): boolean {
  if (client === 'redisson' || presets[client].service === 'Kubernetes') return false;
  // Go reads the time without the C library, so clock.c can't move it.
  if (client === 'etcd' && trouble === 'clock') return false;
  // The relay's kernel would answer the probes.
  if (client === 'pg-keepalive' && trouble === 'cut-off') return false;
  // One client for each server shows whether a term runs on or starts again.
  if (trouble === 'killed-restart') return ['etcd', 'redis-py', 'pg-lease'].includes(client);
  return trialText(client, trouble) !== undefined;
}

export const cases: readonly Case[] = [
  ...(Object.keys(presets) as PresetId[]).flatMap((client) =>
    trialIds.filter((trouble) => canRun(client, trouble)).map((trouble) => ({ client, trouble })),
  ),
  { client: 'etcd-command', trouble: 'frozen' },
  { client: 'etcd-command', trouble: 'cut-off' },
];
