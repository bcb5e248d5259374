/** What the live page shows while `zootrope watch --example` runs. */
export interface ExampleControls {
  /** What the last press did, and what to look for. */
  hint: string;
  /** Each keeps its place in the list when a press replaces it with its opposite. */
  buttons: { id: string; label: string }[];
}
