/** Every option of every step has an effect on a Node program, or is rejected. */

import { testOptionsOn } from './try-options.ts';

await testOptionsOn('Node program');
