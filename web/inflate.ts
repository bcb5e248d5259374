import { inflateSync, strFromU8, strToU8 } from 'fflate/browser';

/** @returns the JSON that the build's `deflateJson` compressed. Unlike `DecompressionStream`, it is synchronous. */
export const inflate = (base64: string): string => strFromU8(inflateSync(strToU8(atob(base64), true)));
