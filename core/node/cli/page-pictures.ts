/** Checks the pictures under a page's fences, or draws them. */
import { mkdirSync, realpathSync } from 'node:fs';
import { basename, dirname, extname, join, posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../text/usage-error.ts';
import type { Fence } from '../docs/fences.ts';
import type { LineEdit } from '../docs/page-lines.ts';
import {
  addedPicture,
  altOf,
  type PictureLine,
  pictureSuffix,
  pictureUnder,
  strayPicture,
} from '../docs/picture-line.ts';
import { isInProject } from '../own-machine/project-file.ts';
import { withFileErrors } from '../wire/file-lines.ts';
import { pictureFailure, pictureFile, type PictureStamp, savedAt } from '../docs/picture-stamp.ts';
import { fencePicture, type FencePicture } from './fence-picture.ts';
import { assertUnchanged, updateFile } from './update-file.ts';

export interface PicturePage {
  file: string;
  /** The page as it was read. */
  bytes: Buffer;
  lines: readonly string[];
  fences: readonly Fence[];
  /** Whether each fence has passed its check. The others are for the author to correct first. */
  passed: readonly boolean[];
  runModules: boolean | undefined;
}

/** What there is to say about a fence's picture. */
export interface PictureRemark {
  /** In the page, from 1. */
  line: number;
  is: 'stale' | 'warning' | 'drawn';
  says: string;
}

/** @returns a remark or undefined for each fence. */
export async function checkPictures(page: PicturePage): Promise<(PictureRemark | undefined)[]> {
  const remarks: (PictureRemark | undefined)[] = [];
  for (const [at, fence] of page.fences.entries())
    remarks.push(page.passed[at] ? await checkPicture(page, fence, page.fences[at + 1]?.line) : undefined);
  return remarks;
}

async function checkPicture(
  page: PicturePage,
  fence: Fence,
  end = page.lines.length,
): Promise<PictureRemark | undefined> {
  const line = pictureUnder(page.lines, fence);
  if (!line) {
    const stray = strayPicture(page.lines, fence, end);
    const says = `${stray?.path} isn’t directly under a fence, so it isn’t checked.`;
    return stray && { line: stray.at + 1, is: 'warning', says };
  }
  const remark = (is: PictureRemark['is'], says: string) => ({ line: line.at + 1, is, says: `${line.path} ${says}` });
  const saved = savedAt(pictureFile(page.file, line.path));
  const picture = saved?.stamp && (await fencePicture(fence, page.file, page.runModules));
  const failure = pictureFailure(saved, () => picture!.stamp);
  if (failure) return remark('stale', failure);
  if (!picture || isSame(saved.svg, picture.svg)) return undefined;
  return remark('warning', 'shows this fence, but differs from what Zootrope draws now; --draw updates it.');
}

/** The files that earlier fences have taken, with what they show. A fence that was copied has the original's link. */
export type TakenFiles = Map<string, PictureStamp>;

/** Writes the pictures. @returns the edits that link to them, and a remark or undefined for each fence. @throws {UsageError} */
export async function drawPictures(page: PicturePage, taken: TakenFiles) {
  const { file, lines, fences, passed, runModules } = page;
  const links = fences.map((fence) => pictureUnder(lines, fence));
  const pictures: (FencePicture | undefined)[] = [];
  for (const [at, fence] of fences.entries()) {
    const picture = passed[at] ? await fencePicture(fence, file, runModules) : undefined;
    pictures.push(picture);
    // A current picture stays with its fence, even if a copy of the link comes first.
    const path = links[at] && pictureFile(page.file, links[at].path);
    if (picture && path && isDeepStrictEqual(savedAt(path)?.stamp, picture.stamp)) taken.set(path, picture.stamp);
  }
  assertUnchanged(file, page.bytes);
  const results = pictures.map((picture, at) => picture && drawPicture(page, fences[at]!, links[at], picture, taken));
  return { edits: results.flatMap((result) => result?.edit ?? []), remarks: results.map((result) => result?.remark) };
}

function drawPicture(
  page: PicturePage,
  fence: Fence,
  link: PictureLine | undefined,
  picture: FencePicture,
  taken: TakenFiles,
): { edit?: LineEdit | undefined; remark?: PictureRemark | undefined } {
  const { svg, stamp } = picture;
  const line = link ? link.at + 1 : fence.line - 1;
  const old = link && savedAt(pictureFile(page.file, link.path));
  if (old && !old.stamp)
    return { remark: { line, is: 'warning', says: `${link.path} wasn’t drawn by --draw, so it is left alone.` } };
  const keeps = link && isDeepStrictEqual(taken.get(pictureFile(page.file, link.path)) ?? stamp, stamp);
  const path = keeps ? link.path : freePath(page, posix.dirname(link?.path ?? '.'), svg, taken);
  const url = keeps ? link.url : path.replace(/[\s()<>%]/g, (sign) => `%${Buffer.from(sign).toString('hex')}`);
  const alt = link && !(old && link.alt === altOf(old.svg)) ? link.alt : altOf(svg);
  const file = pictureFile(page.file, path);
  taken.set(file, stamp);
  const isCurrent = isSame(savedAt(file)?.svg ?? '', svg);
  if (!isCurrent) save(page, path, svg);
  const remark: PictureRemark | undefined = isCurrent ? undefined : { line, is: 'drawn', says: `drew ${path}` };
  if (!link) return { remark, edit: addedPicture(page.lines, fence, alt, url) };
  return { remark, edit: alt === link.alt && keeps ? undefined : link.changedTo(alt, url) };
}

/** Names a picture after its page. The link keeps that name, wherever the fence moves. */
function freePath(page: PicturePage, folder: string, svg: string, taken: TakenFiles): string {
  const stem = basename(page.file, extname(page.file)).replace(/[^\p{L}\p{N}-]+/gu, '-');
  for (let number = 1; ; number++) {
    const name = `${stem}-${number}${pictureSuffix}`;
    const path = `${folder}/${name}`;
    const file = pictureFile(page.file, path);
    if (taken.has(file) || page.lines.some((line) => line.includes(name))) continue;
    // An interrupted command may have left this very picture.
    if (isSame(savedAt(file)?.svg ?? svg, svg)) return path;
  }
}

/** Git may change line endings. */
function isSame(saved: string, svg: string): boolean {
  return saved.replaceAll('\r\n', '\n').trimEnd() === svg.trimEnd();
}

function save(page: PicturePage, path: string, svg: string): void {
  const file = pictureFile(page.file, path);
  if (!isInProject(realpathSync(page.file), file))
    throw new UsageError(`${page.file}: ${path} is outside the project; keep its pictures inside it`);
  withFileErrors(join(dirname(page.file), path), () => mkdirSync(dirname(file), { recursive: true }), 'write');
  updateFile(file, svg);
}
