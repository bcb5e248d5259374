import { connect } from 'zootrope/client';
import { hosts, startBilling } from './app.js';

// @at registrar:away @name connect
const zk = await connect(hosts, { timeoutMs: 12_000 });
// @at registrar:registering
await zk.create('/ana', '', { mode: 'ephemeral' });
// @at registrar:registered
startBilling();
