import { presets, usualPreset, type PresetId } from '../../machines/lock-service/presets.ts';
import { serviceOf } from '../parse/services.ts';
import type { Settings } from '../parse/settings.ts';

/** @returns the client that a text names, or its service's usual one; nothing on ZooKeeper. */
export function presetOf(settings: Settings): PresetId | undefined {
  const { client = '' } = settings;
  const service = serviceOf(settings);
  return service && (client in presets ? (client as PresetId) : usualPreset[service]);
}
