import type { JuteReader } from './jute-reader.ts';
import type { JuteWriter } from './jute-writer.ts';
import type { Acl, RequestedAcl } from './messages.ts';

/** The default ACL, which allows everything. Source: `ZooDefs.Ids.OPEN_ACL_UNSAFE`. */
export const openAcl: readonly Acl[] = [{ perms: 31, scheme: 'world', id: 'anyone' }];

export function writeAcl(jute: JuteWriter, acl: readonly RequestedAcl[] = openAcl): void {
  jute.vector(acl, ({ perms, scheme, id }) => {
    jute.int(perms, 'perms');
    jute.ustring(scheme);
    jute.ustring(id);
  });
}

const minEntryBytes = 12;

/** The ACL in a reply. */
export function readAcl(jute: JuteReader): Acl[] {
  const readEntry = () => ({ perms: jute.int('perms'), scheme: jute.ustring('scheme'), id: jute.ustring('id') });
  return jute.vector('acl', minEntryBytes, readEntry) ?? [];
}

/** The ACL in a request. The open ACL is left out, so that equal requests decode to equal messages. */
export function readRequestedAcl(jute: JuteReader): { acl?: RequestedAcl[] } {
  const readEntry = () => ({
    perms: jute.int('perms'),
    scheme: jute.nullableString('scheme'),
    id: jute.nullableString('id'),
  });
  const acl = jute.vector('acl', minEntryBytes, readEntry) ?? [];
  return JSON.stringify(acl) === JSON.stringify(openAcl) ? {} : { acl };
}
