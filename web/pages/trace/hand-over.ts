/**
 * Takes a file from any page to the debugger. An address can't hold it, so the browser's database does, and the address has its key.
 * That also brings it back after a reload or the Back button.
 */
import { largestTraceBytes } from './largest-trace.ts';

const mostKept = 5;
/** For a file that is too large to keep, or a browser that keeps none. */
const inMemory = new Map<number, File>();

export async function handOver(file: File): Promise<void> {
  const key = Date.now();
  inMemory.set(key, file);
  // If this fails on another page, the debugger asks for the file again.
  if (file.size <= largestTraceBytes) await keep(key, file).catch(() => undefined);
  const isHere = /\/explore(\.html)?$/.test(location.pathname);
  location.assign(`${isHere ? '' : './explore.html'}#/trace/${key}`);
}

/** @returns undefined if this browser doesn't have the file. */
export async function handedOver(key: number): Promise<File | undefined> {
  return inMemory.get(key) ?? (await readKept(key).catch(() => undefined));
}

/** Keeps the bytes, because the next `run --out` may overwrite the file. */
async function keep(key: number, file: File): Promise<void> {
  const bytes = await file.arrayBuffer();
  await transact((files) => {
    files.put({ name: file.name, bytes }, key);
    const keys = files.getAllKeys();
    keys.addEventListener('success', () => keys.result.slice(0, -mostKept).forEach((old) => files.delete(old)));
    return keys;
  });
  inMemory.delete(key);
}

async function readKept(key: number): Promise<File | undefined> {
  const kept = await transact(
    (files) => files.get(key) as IDBRequest<{ name: string; bytes: ArrayBuffer } | undefined>,
  );
  return kept && new File([kept.bytes], kept.name);
}

/** @returns the request's result, once its transaction has been committed. */
async function transact<T>(start: (files: IDBObjectStore) => IDBRequest<T>): Promise<T> {
  const opening = indexedDB.open('zootrope-traces');
  opening.addEventListener('upgradeneeded', () => opening.result.createObjectStore('files'));
  await settled(opening, 'success', 'error');
  try {
    const transaction = opening.result.transaction('files', 'readwrite');
    const request = start(transaction.objectStore('files'));
    await settled(transaction, 'complete', 'abort');
    return request.result;
  } finally {
    opening.result.close();
  }
}

function settled(target: EventTarget, success: string, failure: string): Promise<unknown> {
  return new Promise((resolve, reject) => {
    target.addEventListener(success, resolve);
    target.addEventListener(failure, () => reject(new Error('the browser’s database is not available')));
  });
}
