/** Every option of every step has an effect on a real process, or is rejected. */

import { testOptionsOn } from './try-options.ts';

await testOptionsOn('real process');
