import { zk } from './app.js';
import { callModel } from './tries.js';

// @at caller:waiting @name gate
const permit = await zk.semaphore('/model', 5);
try {
  await callModel();
} finally {
  // @at caller:leaving
  await permit.release();
}
