import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** For a JVM that is short-lived or mostly idle: without the optimizing compiler and the concurrent collector, it needs far less CPU. */
export const lightJvm = ['-XX:TieredStopAtLevel=1', '-Xshare:auto', '-XX:+UseSerialGC', '-XX:-UsePerfData'];

/** For a client program, which also needs little memory. */
export const briefJvm = [...lightJvm, '-Xmx256m'];

/** @throws with what the compiler says. */
export async function compileJava(files: readonly string[], classPath: string, folder: string): Promise<void> {
  const options = [...briefJvm.map((option) => `-J${option}`), '-proc:none', '-encoding', 'UTF-8'];
  await promisify(execFile)('javac', [...options, '-cp', classPath, '-d', folder, ...files]);
}
