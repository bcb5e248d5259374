import { queue } from './app.js';

export function accept(call) {
  // @name cap
  if (queue.length >= 5) {
    call.refuse();
  } else {
    queue.push(call);
  }
}
