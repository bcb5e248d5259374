import type { CutOffServer } from '../../analysis/facts/cut-off-servers.ts';
import { byName, type Naming } from '../../text/names.ts';
import { formatList } from '../../text/sentence.ts';

/** @returns whom a cut-off server still serves, such as `Ana and Bo` or `5 clients`; undefined for nobody. */
export function strandedClients({ requests }: CutOffServer, { whoIs }: Naming): string | undefined {
  const clients = [...new Set(requests.map(({ who }) => who))].sort(byName);
  if (clients.length === 0) return undefined;
  return clients.length > 2 ? `${clients.length} clients` : formatList(clients.map((who) => whoIs(who)));
}
