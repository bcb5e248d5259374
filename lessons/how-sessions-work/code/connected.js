import { connect } from 'zootrope/client';
import { hosts, startBilling } from './app.js';

// @at session:connecting @name connect
await connect(hosts, { timeoutMs: 12_000 });
// @at session:connected session:suspended session:expired
startBilling();
