/** The keys of an entry under `services:`, with which a cluster file adds to a service of its Compose project. */

import { omit } from '../../base/util/records.ts';
import { t } from '../../plugin/values/types.ts';
import { PROGRAM_OPTIONS } from './programs.ts';

/** The keys that no program has. */
export const SERVICE_ONLY_OPTIONS = {
  job: t.bool({ about: 'whether it runs once and exits', optional: true }),
  expose: t.list(t.text(), {
    about: 'the ports that show that it is ready, in place of those of the Compose file',
    optional: true,
  }),
  clients: t.map(t.text(), {
    about: "commands for every host, which run from the service's image and with its variables",
    optional: true,
  }),
};

export const SERVICE_OPTIONS = {
  ...SERVICE_ONLY_OPTIONS,
  ...omit(PROGRAM_OPTIONS, ['script', 'image', 'cwd', 'version', 'hosts']),
};
