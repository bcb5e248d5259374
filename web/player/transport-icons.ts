/** Paths in a 16 × 16 box. */
export const transportIcons = {
  play: 'M4 2.5v11l9-5.5z',
  pause: 'M5 3v10M11 3v10',
  back: 'M12 3L7 8l5 5M3.5 3v10',
  step: 'M4 3l5 5-5 5M12.5 3v10',
  fast: 'M1.5 4v8l6-4zM9 4v8l6-4z',
  again: 'M3 6a5.3 5.3 0 1 1 .1 4.3M2.5 2.3v3.9h3.9',
  link: 'M6 10l4-4M7.5 3.8l1-1a3.2 3.2 0 0 1 4.7 4.7l-1 1M8.5 12.2l-1 1a3.2 3.2 0 0 1-4.7-4.7l1-1',
  copied: 'M2.5 8.5l4 4 7-9',
  machine: 'M1.5 2h5v4h-5zM9.5 10h5v4h-5zM4 6v6h5.5M6.5 4H12v6',
  why: 'M7 2a5 5 0 1 0 0 10A5 5 0 0 0 7 2M10.8 10.8l3.4 3.4',
  code: 'M5 4L1.5 8 5 12M11 4l3.5 4L11 12',
  tries: 'M2 2v12h12M6 5h.5M9 8h.5M12 11h.5',
};
