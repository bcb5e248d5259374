import { mount } from 'svelte';
import type { CourseCard } from '../../../lessons/kit/lesson-data.ts';
import CoursePage from './CoursePage.svelte';

const [target, data] = ['app', 'cards'].map((id) => document.getElementById(id));
if (!target || !data) throw new Error('course.html has no #app or no #cards');
mount(CoursePage, { target, props: { cards: JSON.parse(data.textContent) as CourseCard[] } });
