/** The Stat of a znode with the names and values that `stat` of zkCli.sh prints. */

import { english, type Text } from '../../../core/base/errors/message.ts';

type Facts = Readonly<Record<string, Text>>;

const hex = (value: string) => `0x${BigInt(value).toString(16)}`;
const date = (value: string) => new Date(Number(value)).toUTCString().replace(' GMT', ' UTC');
const same = (value: string) => value;

/** Field -> its label and its formatter, in the order of `stat`. */
const FIELDS: Readonly<Record<string, readonly [string, (value: string) => string]>> = {
  czxid: ['cZxid', hex],
  ctime: ['ctime', date],
  mzxid: ['mZxid', hex],
  mtime: ['mtime', date],
  pzxid: ['pZxid', hex],
  cversion: ['cversion', same],
  version: ['dataVersion', same],
  aversion: ['aclVersion', same],
  ephemeralOwner: ['ephemeralOwner', hex],
  dataLength: ['dataLength', same],
  numChildren: ['numChildren', same],
};

export function formatZnodeStat(facts: Facts): Facts {
  const known = Object.entries(FIELDS).flatMap(([field, [name, write]]) => {
    const value = facts[field];
    return value === undefined ? [] : [[name, write(english(value))]];
  });
  const others = Object.entries(facts).filter(([field]) => !(field in FIELDS));
  return Object.fromEntries([...known, ...others]);
}
