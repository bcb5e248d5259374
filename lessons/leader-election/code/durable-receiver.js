import { disk } from './app.js';

let highest = disk.get('highest') ?? 0;

export function accepts(token) {
  if (token < highest) {
    return false;
  }
  disk.set('highest', token);
  highest = token;
  return true;
}
