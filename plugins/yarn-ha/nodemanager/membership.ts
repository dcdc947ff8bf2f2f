/** A decommissioned NodeManager ends by itself, and is out until a ResourceManager accepts a new one from its host. */

import { defineMembership } from '../trace.ts';

const IS_MEMBER: Readonly<Record<string, boolean>> = { DECOMMISSIONED: false, RUNNING: true };

export const membership = defineMembership({
  returnsByStart: true,
  on: {
    'yarn-ha/node': ({ data }) => IS_MEMBER[data.state],
  },
  hostOf: { 'yarn-ha/node': ({ data }) => String(data.node).split(':')[0]! },
});
