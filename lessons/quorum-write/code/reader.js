import {
  askEach,
  majorityOf,
  servers,
  show,
} from './app.js';

// @at quorumReader:asking
const balance = await majorityOf(askEach(servers));
// @at quorumReader:answered
show(balance);
