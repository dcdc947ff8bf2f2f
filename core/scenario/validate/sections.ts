/** Options and defaults of the cluster sections `network`, `disk`, `systemd`, `limits` and `unknown`. */

import { durationOrNever } from '../../plugin/values/scalars.ts';
import { t } from '../../plugin/values/types.ts';

export const NETWORK_OPTIONS = {
  latency: t.duration({
    about: 'latency of a packet between two hosts, one way',
    default: '500us',
    positive: true,
  }),
  'site-latency': t.duration({
    about: 'latency between hosts of different sites, one way',
    optional: true,
  }),
  'site-pairs': t.map(t.map(t.duration()), {
    about: 'other latencies for some pairs of sites, as `{ east: { west: 2ms } }`',
    optional: true,
  }),
  jitter: t.duration({
    about: 'random extra latency of each packet, at most this',
    default: '100us',
  }),
  bandwidth: t.bandwidth({ about: 'bandwidth of a link', default: '1Gbit/s' }),
  unreachable: t.oneOf(['silent', 'neighbour'], {
    about: 'how a host without power appears: no answer, or "No route to host" after 3 s',
    default: 'silent',
  }),
};

export const DEFAULT_DISK_GB = 100;

export const DISK_OPTIONS = {
  fsync: t.duration({ about: 'duration of an fsync', default: '2ms' }),
  capacity: t.bytes({
    about: 'capacity of the disk of each host',
    default: `${DEFAULT_DISK_GB}GB`,
  }),
  'write-back': durationOrNever({
    about:
      'unsynced data of this age survive a power loss: 35s by default, as in Linux, or `never`',
    optional: true,
  }),
};

export const SYSTEMD_OPTIONS = {
  enabled: t.bool({ about: 'a host starts its daemons when it boots', default: 'true' }),
  restart: t.oneOf(['no', 'on-failure', 'always'], {
    about: 'which daemons are started again when they end; `on-failure` leaves out a clean stop',
    default: 'on-failure',
  }),
  after: t.duration({ about: 'the time from the end of a daemon to its restart', default: '5s' }),
  hosts: t.list(t.text(), { about: 'only on these hosts', optional: true }),
  roles: t.list(t.text(), { about: 'only these roles', optional: true }),
};

export const RESTART_POLICY_OPTIONS = {
  hosts: t.list(t.text(), { about: 'the hosts that are such containers or pods' }),
  roles: t.list(t.text(), { about: 'only these roles', optional: true }),
  runtime: t.oneOf(['docker', 'kubernetes'], {
    about: 'whose delays between restarts apply',
    default: 'docker',
  }),
  restart: t.oneOf(['on-failure', 'always'], {
    about: '`on-failure` leaves out an exit with code 0',
    default: 'always',
  }),
  retries: t.int({ about: 'the most restarts of a daemon', min: 1, optional: true }),
};

export const LIMITS_OPTIONS = {
  events: t.int({
    about: 'the run ends after this many events of one host',
    default: '20000000',
    min: 1,
  }),
  time: t.duration({
    about: 'the run ends after this virtual time',
    default: '1d',
    positive: true,
  }),
  bytes: t.bytes({
    about: 'the run ends after this many modelled bytes of one host',
    default: '1GB',
  }),
};

export const STAND_IN_OPTIONS = {
  because: t.text({ about: 'what stands in for what' }),
  supply: t.text({ about: 'what would make it unnecessary', optional: true }),
  services: t.list(t.text(), { about: 'the services that it touches, such as `YARN`' }),
};

export const UNKNOWN_OPTIONS = {
  because: t.text({ about: 'what was guessed' }),
  supply: t.text({ about: 'what would settle it', optional: true }),
  verdicts: t.oneOf(
    [
      'services',
      'losses',
      'silences',
      'narrow-passes',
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
  roles: t.list(t.text(), { about: 'the roles that it concerns', optional: true }),
  hosts: t.list(t.text(), {
    about: 'the hosts that it concerns; for `machine`, those that fail together',
    optional: true,
  }),
};
