/** A decommissioned NodeManager ends by itself, and is out until a ResourceManager accepts a new one from its host. */

import type { Membership } from '../../../core/plugin/internal.ts';

const IS_MEMBER: Readonly<Record<string, boolean>> = { DECOMMISSIONED: false, RUNNING: true };

export const membership: Membership = {
  returnsByStart: true,
  on: {
    'yarn-ha/node': ({ data }) => IS_MEMBER[String(data.state)],
  },
  hostOf: { 'yarn-ha/node': ({ data }) => String(data.node).split(':')[0]! },
};
