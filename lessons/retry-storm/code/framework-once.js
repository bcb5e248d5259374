import { library } from './app.js';

export async function run(question) {
  // @at retry:trying
  return await library.complete(question);
}
