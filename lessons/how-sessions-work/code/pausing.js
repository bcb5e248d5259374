import { connect } from 'zootrope/client';
import {
  hosts,
  pauseBilling,
  resumeBilling,
  startBilling,
  stopBilling,
} from './app.js';

// @at registrar:away @name connect
const zk = await connect(hosts, { timeoutMs: 12_000 });
// @at registrar:registering
await zk.create('/ana', '', { mode: 'ephemeral' });
// @at session:suspended
zk.on('suspended', pauseBilling);
// @at session:connected @name resume
zk.on('connected', resumeBilling);
// @at session:expired
zk.on('expired', stopBilling);
// @at registrar:registered
startBilling();
