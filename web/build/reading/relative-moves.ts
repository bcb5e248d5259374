/** Paths of nothing but dots or rectangles, each of which ends where it began. */
const closedShapes = / d="(?:M[\d.-]+ [\d.-]+(?:h[\d.-]+v[\d.-]+h[\d.-]+z|a[\d. ]+ ([\d.]+) 0a[\d. ]+ -\1 0))+"/g;

/** Places each dot or cell of an SVG by its distance from the one before. The distances repeat, so a page compresses better. */
export function withRelativeMoves(svg: string): string {
  return svg.replace(closedShapes, (path) => {
    let last = { x: 0, y: 0 };
    return path.replace(/M([\d.-]+) ([\d.-]+)/g, (_, x: string, y: string) => {
      const move = `m${distance(last.x, Number(x))} ${distance(last.y, Number(y))}`;
      last = { x: Number(x), y: Number(y) };
      return move;
    });
  });
}

function distance(from: number, to: number): number {
  return Number((to - from).toFixed(6));
}
