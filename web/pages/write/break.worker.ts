import { breaking } from '../../../core/language/judge/breaking.ts';
import { lookThrough } from './look-through.ts';

addEventListener('message', ({ data: text }: MessageEvent<string>) => lookThrough(breaking(text)));
