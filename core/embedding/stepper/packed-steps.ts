import type { Element } from '../../pictures/shapes/svg.ts';

/** A page may mix figures and scripts of several releases, so this format must not change. Numbers are indexes of `nodes`. */
export interface PackedSteps {
  nodes: (string | [tagName: string, properties: Element['properties'], children: number[]])[];
  /** The initial step has no drawings, since they are in the page. */
  steps: { text: string; position: string; drawings: number[] }[];
  initial: number;
}
