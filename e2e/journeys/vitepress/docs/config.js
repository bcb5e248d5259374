import zootrope from 'zootrope/markdown-it';

/** Of somebody's documentation, which has figures of ours: as docs/embed/generators.md and element.md say. */
export default {
  title: 'Somebody else’s docs',
  description: 'With a figure in them.',
  head: [
    ['link', { rel: 'icon', href: 'data:,' }],
    ['script', { type: 'module', src: '/zootrope/embed/zootrope-figure.js' }],
  ],
  markdown: { config: (md) => md.use(zootrope) },
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === 'zootrope-figure' } } },
};
