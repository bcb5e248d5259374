import { rateLimit } from './app.js';
import { callModel } from './tries.js';

// @at caller:waiting @name gate
await rateLimit('300 a minute');
await callModel();
