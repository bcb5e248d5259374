/** Makes the browser save content as a file. */
export function download(name: string, content: string | Blob, type: string): void {
  const url = URL.createObjectURL(new Blob([content], { type }));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // The browser may still be reading it.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/** @returns a title as a file name, with hyphens between its words. */
export const fileNameOf = (title: string): string => title.replace(/[^\p{L}\d]+/gu, '-').replace(/^-|-$/g, '');

/** Twice the SVG's resolution, to be sharp on most screens and in print. */
const scale = 2;
/** `--ground` in the light theme. */
const paper = '#fbfaf6';

/** Renders an SVG as PNG. @throws when the browser cannot draw it. */
export async function pngOf(svg: string): Promise<Blob> {
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [scale * image.width, scale * image.height];
    const context = canvas.getContext('2d');
    if (context) context.fillStyle = paper;
    context?.fillRect(0, 0, canvas.width, canvas.height);
    context?.drawImage(image, 0, 0, canvas.width, canvas.height);
    const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
    if (!blob) throw new Error('the picture could not be drawn');
    return blob;
  } finally {
    URL.revokeObjectURL(url);
  }
}
