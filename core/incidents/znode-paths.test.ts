import { expect, test } from 'vitest';
import { queuePosition } from './znode-paths.ts';

const uuid = 'da93a85619bf4a2b8d2f56e57ddb4e69';

test.each([
  ['kazoo, lock and election', `/l/${uuid}__lock__0000000012`, 'exclusive', 12],
  ['kazoo, reader', `/l/${uuid}__rlock__0000000003`, 'shared', 3],
  ['Curator, mutex', '/l/_c_0a1b2c3d-0000-4000-8000-000000000000-lock-0000000001', 'exclusive', 1],
  ['Curator, latch', '/l/_c_0a1b2c3d-0000-4000-8000-000000000000-latch-0000000002', 'exclusive', 2],
  ['Curator, reader', '/l/_c_0a1b2c3d-0000-4000-8000-000000000000-__READ__0000000004', 'shared', 4],
  ['Curator, writer', '/l/_c_0a1b2c3d-0000-4000-8000-000000000000-__WRIT__0000000005', 'exclusive', 5],
  ['Curator, lease', '/l/_c_0a1b2c3d-0000-4000-8000-000000000000-lease-0000000006', 'lease', 6],
  ['Java recipe, lock', '/l/x-72057621004419072-0000000007', 'exclusive', 7],
  ['Java recipe, election', '/l/n_0000000008', 'exclusive', 8],
  ['ours', '/l/_c_100000647540000-ana-lock-0000000009', 'exclusive', 9],
  ['ours, reader', '/l/_c_100000647540000-ana-read-0000000010', 'shared', 10],
  ['Hive, writer', '/l/LOCK-EXCLUSIVE-0000000001', 'exclusive', 1],
  ['Hive, reader', '/l/LOCK-SHARED-0000000002', 'shared', 2],
  ['Accumulo', `/l/zlock#${uuid}#0000000003`, 'exclusive', 3],
  ['a registration', '/l/10.0.0.1:8080', 'entry', undefined],
  ['a numbered registration', '/l/worker-0000000011', 'entry', 11],
  ['after 2^31 children', `/l/${uuid}__lock__-2147483648`, 'exclusive', 2 ** 31],
])('%s', (_whose, path, kind, number) => {
  expect(queuePosition(path)).toEqual({ parent: '/l', kind, ...(number !== undefined && { number }) });
});
