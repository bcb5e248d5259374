// What the benchmarks of designs use of the built checkout that the first argument names.
import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

const core = `${process.argv[2]}/dist/core`;
/** Up to 0.7.0, painters are in `frame`. In 0.6.0, the folders of `authoring` and `pictures` are directly in core. */
function placeOf(path) {
  const earlier = path.replace(/^pictures\//, 'pictures/frame/');
  const places = [path, earlier, earlier.replace(/^(authoring|pictures)\//, '')];
  return places.find((place) => existsSync(`${core}/${place}.js`)) ?? path;
}

export const built = (path) => import(pathToFileURL(`${core}/${placeOf(path)}.js`).href);
export const { openDesignSandbox } = await built('node/sandbox');
export const { loadDesign } = await built('authoring/design/load-design');
export const { searchDesign } = await built('authoring/design/search/search-design');

/** It includes the threads that compile and collect garbage. */
export function cpuMsSince(before) {
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
