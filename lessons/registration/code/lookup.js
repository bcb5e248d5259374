import { lookUp, nextChange, path, route } from './app.js';

// @at lookup:away
while (true) {
  // @at lookup:looking
  route(await lookUp(path));
  // @at lookup:found lookup:missing
  await nextChange(path);
}
