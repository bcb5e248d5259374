import { mount } from 'svelte';
import DesignPage from './DesignPage.svelte';
import { OpenDesign } from './open-design.svelte.ts';

const design = new OpenDesign();
void design
  .followAddress()
  .then(() => mount(DesignPage, { target: document.getElementById('app')!, props: { design } }));
