/**
 * Power loss: the host sends nothing more, and may lose writes that are neither synced nor old. Healing
 * boots it with the same disk and only the system's daemons.
 */

import { defineFault, t } from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';

export const SYNCED_OPTION = t.bool({
  about: 'the disk keeps all written data, as when a pod is deleted',
  optional: true,
});

export const powerOff = defineFault({
  summary: "Cuts a host's power; healing restores it",
  options: {
    host: t.selector({ about: 'the host' }),
    torn: t.bool({
      about: 'waits up to 5 s for an unsynced append, of which each file then keeps only half',
      optional: true,
    }),
    synced: SYNCED_OPTION,
    'drop-unsynced': t.bool({
      about: 'the disk keeps none of the unsynced writes, instead of a part that the seed picks',
      optional: true,
    }),
  },
  example: { fault: 'power-off', host: 'm2', for: '30s' },
  draw: (random) => ({ host: random.host() }),
  noEffect(world, { host }) {
    const hosts = world.hosts(host);
    if (hosts.some((name) => world.isPowered(name))) return undefined;
    return msg`[already-powered-off] ${hosts[0]} is already powered off`;
  },
  // This only informs, since a matrix may vary `synced`.
  ignoredOptions(options) {
    if (options.synced) {
      const why = msg`[synced-leaves-nothing] \`synced\` leaves no unsynced data`;
      const losses = (['torn', 'drop-unsynced'] as const).filter((option) => options[option]);
      return losses.map((option) => ({ option, why, isMinor: true }));
    }

    const why = msg`[torn-keeps-earlier-writes] \`torn\` keeps the writes before the one that it tears`;
    return options.torn && options['drop-unsynced'] ? [{ option: 'drop-unsynced', why }] : [];
  },
  tornHosts: (world, { host, torn, synced }) =>
    torn && !synced ? world.hosts(host).filter((name) => world.isPowered(name)) : [],
  begin(world, { host, torn, synced, 'drop-unsynced': dropsUnsynced }) {
    for (const name of world.hosts(host)) {
      if (synced) world.writeBack(name);
      world.power(name, false, torn, dropsUnsynced);
    }
  },
  end(world, { host }) {
    for (const name of world.hosts(host)) world.power(name, true);
  },
  describe: (world, { host }) =>
    world.hosts(host).map((name) => msg`[has-been-off] ${name} has been powered off`),
});
