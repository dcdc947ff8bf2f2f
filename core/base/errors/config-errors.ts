/** Errors about configuration files. */

import type { ErrorEntry } from './entry.ts';

export const CONFIG_ERRORS = {
  'config/not-found': {
    message: 'there is no configuration file `{path}`',
    hint: 'Check the path. Without `--config`, Quorate uses the nearest configuration file.',
  },
  'config/unreadable': {
    message: 'the configuration file `{path}` cannot be read: {why}',
    hint: 'Use a readable file in YAML, JSON, JavaScript or TypeScript.',
  },
  'config/threw': {
    message: 'the configuration file `{path}` cannot be loaded: {why}',
    hint: 'See the stack trace below.',
  },
  'config/no-export': {
    message: 'the default export of the configuration file `{path}` is not an object',
    hint: 'Write `export default { … }`.',
  },
  'config/unknown-key': {
    message: 'unknown key `{key}` in `{file}`',
    hint: 'See docs/reference/command-line.md for the keys.',
  },
  'config/wrong-type': {
    message: '`{key}` in `{file}` must be {wanted}, not {got}',
    hint: 'Write {wanted}.',
  },
  'config/bad-value': {
    message: '`{key}` in `{file}`: {why}',
    hint: 'Use a value that the flag of the same name accepts.',
  },
} as const satisfies Record<string, ErrorEntry>;
