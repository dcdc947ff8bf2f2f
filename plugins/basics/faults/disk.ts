/**
 * A disk that is full, slow, hung or failing. A hung fsync does not return until the fault is healed. A failed
 * fsync permanently loses its dirty pages, so a program must not retry it.
 */

import { type DiskFault, defineFault, t } from '../../../core/plugin/index.ts';
import { msg, type Text } from '../../../core/plugin/internal.ts';

function faultOf({
  is,
  free,
  factor,
  from,
}: {
  is: DiskFault['kind'];
  free: number;
  factor: number;
  from?: 'rename' | undefined;
}): DiskFault {
  if (is === 'full') return { kind: is, freeBytes: free };
  if (is === 'hung' && from) return { kind: is, from };
  return is === 'slow' ? { kind: is, factor } : { kind: is };
}

function describeDisk(place: string, fault: DiskFault): Text {
  switch (fault.kind) {
    case 'full':
      return fault.freeBytes === 0
        ? msg`[disk-has-been-full] the disk of ${place} has been full`
        : msg`[disk-has-been-limited] the disk of ${place} has been limited to ${fault.freeBytes} more bytes`;
    case 'slow':
      return msg`[disk-has-been-slow] the disk of ${place} has been ${fault.factor} times slower`;
    case 'hung':
      return fault.from
        ? msg`[disk-hangs-after-rename] the disk of ${place} has been set to hang after its next rename`
        : msg`[disk-has-been-hung] the disk of ${place} has been hung`;
    case 'failing':
      return msg`[disk-has-been-failing] the disk of ${place} has been failing`;
  }
}

const DEFAULT_FACTOR = 100;

export const disk = defineFault({
  summary: "Makes a host's disk, or a single directory, fill up, slow down, hang or fail",
  options: {
    host: t.selector({ about: 'the host' }),
    is: t.oneOf(['full', 'slow', 'hung', 'failing'], { about: 'the state of the disk' }),
    dir: t.text({
      about: 'affects only this directory, as if it were on a separate disk',
      optional: true,
    }),
    free: t.bytes({ about: 'for `full`: the remaining free space', default: '0B' }),
    factor: t.int({ about: 'for `slow`: the slowdown factor', default: `${DEFAULT_FACTOR}` }),
    from: t.oneOf(['rename'], {
      about: 'for `hung`: the disk works until it has completed its next rename',
      optional: true,
    }),
  },
  example: { fault: 'disk', host: 'm1', is: 'hung', for: '20s' },
  draw: (random) => ({
    host: random.host(),
    ...random.pick([
      { is: 'full' },
      { is: 'full', free: random.pick(['10KiB', '50MB']) },
      { is: 'slow', factor: random.pick([100, 2_000]) },
      { is: 'hung' },
      { is: 'failing' },
    ]),
  }),
  noEffect(world, options) {
    const { host, is, factor, dir } = options;
    if (is === 'slow' && factor <= 1)
      return msg`[factor-changes-nothing] \`factor: 1\` changes nothing`;
    const hosts = world.hosts(host);
    const wanted = JSON.stringify(faultOf(options));
    if (hosts.some((name) => JSON.stringify(world.diskFault(name, dir)) !== wanted))
      return undefined;
    return msg`[disk-already] the disk of ${hosts[0]} is already ${is}`;
  },
  // These only inform, since a matrix of states may share one step.
  ignoredOptions: ({ is, free, factor, from }) =>
    [
      ...(is !== 'full' && free !== 0 ? ['free'] : []),
      ...(is !== 'slow' && factor !== DEFAULT_FACTOR ? ['factor'] : []),
      ...(is !== 'hung' && from ? ['from'] : []),
    ].map((option) => ({ option, why: msg`[disk-state-is] the disk is \`${is}\``, isMinor: true })),
  begin(world, options) {
    for (const name of world.hosts(options.host)) world.disk(name, faultOf(options), options.dir);
  },
  end(world, { host, dir }) {
    for (const name of world.hosts(host)) world.disk(name, undefined, dir);
  },
  describe: (world, options) =>
    world.hosts(options.host).map((name) => {
      const place = options.dir === undefined ? name : `${name}:${options.dir}`;
      return describeDisk(place, faultOf(options));
    }),
});
