/** Options and defaults of the cluster sections `network`, `disk`, `systemd`, `limits` and `unknown`. */

import { durationOrNever } from '../../plugin/values/scalars.ts';
import { t } from '../../plugin/values/types.ts';

export const NETWORK_OPTIONS = {
  latency: t.duration({
    about: 'one-way packet latency between two hosts',
    default: '500us',
    positive: true,
  }),
  'site-latency': t.duration({
    about: 'one-way latency between hosts in different sites',
    optional: true,
  }),
  'site-pairs': t.map(t.map(t.duration()), {
    about: 'latency overrides for specific pairs of sites, such as `{ east: { west: 2ms } }`',
    optional: true,
  }),
  jitter: t.duration({
    about: 'maximum random latency added to each packet',
    default: '100us',
  }),
  bandwidth: t.bandwidth({ about: 'bandwidth of each link', default: '1Gbit/s' }),
  unreachable: t.oneOf(['silent', 'neighbour'], {
    about:
      'how a powered-off host appears to its peers: no response, or "No route to host" after 3 s',
    default: 'silent',
  }),
  isolated: t.bool({
    about:
      'gives the real processes of each host their own network, so that network faults affect all their traffic. This is the default if a program has a `command`',
    optional: true,
  }),
};

export const DEFAULT_DISK_GB = 100;

export const DEFAULT_FSYNC_US = 2_000;

export const DISK_OPTIONS = {
  fsync: t.duration({ about: 'how long an fsync takes', default: `${DEFAULT_FSYNC_US / 1_000}ms` }),
  capacity: t.bytes({
    about: 'disk capacity of each host',
    default: `${DEFAULT_DISK_GB}GB`,
  }),
  'write-back': durationOrNever({
    about:
      'the age after which unsynced data survives a power loss: 35s by default, as on Linux, or `never`',
    optional: true,
  }),
  isolated: t.bool({
    about:
      'gives the real processes of each host their own disk, which loses unsynced data at a power failure. By default, they get one when a fault needs it',
    optional: true,
  }),
  'file-system': t.oneOf(['ext4', 'posix'], {
    about:
      "what a real service's isolated disk may lose: what `ext4` may, which is the default, or all that `posix` does not promise",
    optional: true,
  }),
  'relies-on-syncfs': t.bool({
    about:
      'declares that a real service syncs with `sync` or `syncfs`, which its isolated disk cannot see; a power failure then loses nothing',
    optional: true,
  }),
};

export const SYSTEMD_OPTIONS = {
  enabled: t.bool({ about: 'whether a host starts its daemons at boot', default: 'true' }),
  restart: t.oneOf(['no', 'on-failure', 'always'], {
    about:
      'when to restart a daemon that exits; `on-failure` does not restart it after a clean stop',
    default: 'on-failure',
  }),
  after: t.duration({ about: 'the delay before a daemon is restarted', default: '5s' }),
  hosts: t.list(t.text(), { about: 'applies only to these hosts', optional: true }),
  roles: t.list(t.text(), { about: 'applies only to these roles', optional: true }),
};

export const RESTART_POLICY_OPTIONS = {
  hosts: t.list(t.text(), { about: 'the hosts that are such containers or pods' }),
  roles: t.list(t.text(), { about: 'applies only to these roles', optional: true }),
  runtime: t.oneOf(['docker', 'kubernetes'], {
    about: 'the runtime whose restart delays apply',
    default: 'docker',
  }),
  restart: t.oneOf(['on-failure', 'always'], {
    about: '`on-failure` does not restart after exit status 0',
    default: 'always',
  }),
  retries: t.int({ about: 'the maximum number of restarts per daemon', min: 1, optional: true }),
};

export const LIMITS_OPTIONS = {
  events: t.int({
    about: 'the run ends after this many events on one host',
    default: '20000000',
    min: 1,
  }),
  time: t.duration({
    about: 'the run ends after this much virtual time',
    default: '1d',
    positive: true,
  }),
  bytes: t.bytes({
    about: 'the run ends after this many modelled bytes on one host',
    default: '1GB',
  }),
};

export const STAND_IN_OPTIONS = {
  id: t.text({ about: 'its identifier in reports', optional: true }),
  because: t.text({ about: 'what stands in for what' }),
  supply: t.text({ about: 'what would make it unnecessary', optional: true }),
  services: t.list(t.text(), { about: 'the affected services, such as `YARN`' }),
  names: t.list(t.text(), {
    about:
      'the files and properties that link an error to it; by default those that `because` quotes',
    optional: true,
  }),
};

export const UNKNOWN_OPTIONS = {
  id: t.text({ about: 'its identifier in reports', optional: true }),
  because: t.text({ about: 'what was guessed' }),
  supply: t.text({ about: 'what would settle it', optional: true }),
  verdicts: t.oneOf(
    [
      'services',
      'losses',
      'silences',
      'narrow-passes',
      'kept-data',
      'replacements',
      'hosts',
      'racks',
      'machine',
      'defaults',
      'failures',
      'restarts',
    ],
    {
      about: 'which verdicts depend on it; by default all',
      optional: true,
    },
  ),
  roles: t.list(t.text(), { about: 'the affected roles', optional: true }),
  hosts: t.list(t.text(), {
    about: 'the affected hosts; for `machine`, those that fail together',
    optional: true,
  }),
};
