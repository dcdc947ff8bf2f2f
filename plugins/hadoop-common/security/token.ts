/**
 * Delegation tokens: the holder of a token acts as its owner, without a ticket. A password here is a
 * plain hash of the identifier, so every daemon can check it.
 */

import { createHash } from 'node:crypto';
import { type System, SystemError } from '../../../core/plugin/index.ts';
import { parseJsonLines } from '../../../core/plugin/kerberos.ts';
import { loggerOf } from '../log/logger.ts';

/** `AbstractDelegationTokenIdentifier` */
export interface TokenIdentifier {
  /** `HDFS_DELEGATION_TOKEN` */
  readonly kind: string;
  /** The principal: `ann@LAB`. */
  readonly owner: string;
  /** The user that may renew the token, such as `yarn`. */
  readonly renewer: string;
  readonly issuedMs: number;
  readonly maxMs: number;
  readonly sequence: number;
}

export interface Token {
  readonly identifier: TokenIdentifier;
  readonly password: string;
  /** `ha-hdfs:hdfs-cluster`, `192.168.0.2:9000` */
  readonly service: string;
}

export const INVALID_TOKEN = 'org.apache.hadoop.security.token.SecretManager$InvalidToken';
export const MASTER_KEY_ID = 2;

export function tokenFor(identifier: TokenIdentifier, service: string): Token {
  return { identifier, password: passwordOf(identifier), service };
}

/** Creates a `ClientToAMToken` for calls to an ApplicationMaster. In YARN, the ResourceManager issues this token. */
export function tokenForMaster(owner: string): Token {
  const none = { renewer: '', issuedMs: 0, maxMs: Number.MAX_SAFE_INTEGER, sequence: 0 };
  return tokenFor({ kind: 'YARN_CLIENT_TOKEN', owner, ...none }, '');
}

/** Whether the password matches the identifier. */
export function isGenuine({ identifier, password }: Token): boolean {
  return password === passwordOf(identifier);
}

function passwordOf(identifier: TokenIdentifier): string {
  const { kind, owner, renewer, issuedMs, maxMs, sequence } = identifier;
  const text = [kind, owner, renewer, issuedMs, maxMs, sequence].join('\n');
  return createHash('sha1').update(text).digest('hex');
}

/** `token for ann: HDFS_DELEGATION_TOKEN owner=ann@LAB, renewer=yarn, …` */
export function formatTokenIdentifier(identifier: TokenIdentifier): string {
  const { kind, owner, renewer, issuedMs, maxMs, sequence } = identifier;
  const who = `owner=${owner}, renewer=${renewer}, realUser=`;
  const times = `issueDate=${issuedMs}, maxDate=${maxMs}`;
  const number = `sequenceNumber=${sequence}, masterKeyId=${MASTER_KEY_ID}`;
  return `token for ${owner.replace(/[/@].*/, '')}: ${kind} ${who}, ${times}, ${number}`;
}

/** `Kind: HDFS_DELEGATION_TOKEN, Service: ha-hdfs:prod, Ident: (token for ann: …)` */
export function tokenText({ identifier, service }: Token): string {
  return `Kind: ${identifier.kind}, Service: ${service}, Ident: (${formatTokenIdentifier(identifier)})`;
}

export function formatTokenFile(tokens: readonly Token[]): string {
  return tokens.map((token) => `${JSON.stringify(token)}\n`).join('');
}

/** `HADOOP_TOKEN_FILE_LOCATION`: the tokens that a process starts with. */
export function tokensOf(sys: System): readonly Token[] {
  const path = sys.env.get('HADOOP_TOKEN_FILE_LOCATION');
  if (!path) return [];
  try {
    return readTokenFile(sys, path);
  } catch (error) {
    if (!(error instanceof SystemError)) throw error;
    loggerOf(sys).info('security.UserGroupInformation', `Token file ${path} does not exist`);
    return [];
  }
}

/** @throws SystemError */
export function readTokenFile({ disk, cwd }: System, path: string): readonly Token[] {
  return parseTokenFile(disk.readText(path.startsWith('/') ? path : `${cwd}/${path}`));
}

export function parseTokenFile(text: string): readonly Token[] {
  return parseJsonLines<Token>(text).filter(({ identifier }) => identifier);
}
