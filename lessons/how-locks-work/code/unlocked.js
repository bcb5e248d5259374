import { buildLine, report } from './app.js';

// @at appender:reading
const copy = await report.read();
// @at appender:editing
copy.lines.push(await buildLine());
// @at appender:saving
await report.save(copy);
