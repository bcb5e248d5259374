import { memory } from './app.js';

export function accepts(token) {
  if (token < memory.highest) {
    return false;
  }
  memory.highest = token;
  return true;
}
