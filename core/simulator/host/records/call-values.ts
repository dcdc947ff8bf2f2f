/**
 * Picks the short scalars from a call's arguments or result. A token that a program generates looks like any other
 * string, so strings are kept only under a few harmless names, or if they name a host.
 * No value is shortened, which would defeat a later mask.
 */

import { SECRET_MASK } from '../../../base/util/secret-names.ts';
import type { RemoteCall } from '../system.ts';
import { takesCredential } from './credential-methods.ts';

/** The name is empty for a positional argument or a bare result. */
export type CallValue = { readonly name: string; readonly text: string };

type IsHost = (text: string) => boolean;

const MAX_VALUES = 8;
const MAX_TEXT_LENGTH = 32;
/** Reaches the fields of a parameter, and those of the objects directly inside it. */
const MAX_DEPTH = 2;
/** A shorter text would occur in an error by chance. */
const MIN_REPEATED_LENGTH = 6;

/** Wider than the rule for properties, since nothing is lost by hiding too much here. */
const SENSITIVE_NAME =
  /pass|pwd|secret|token|auth|cred|login|signin|signature|sasl|digest|ticket|cookie|nonce|salt|(key|pin|otp|pw)s?$/i;
const HARMLESS_STRING_NAME = /(state|status|role|mode|kind|type|action|leader|zxid)$/i;
/** The keys of a map are data, and may be secrets themselves. */
const FIELD_NAME = /^[a-z][a-zA-Z_]{0,31}$/;

export function isSensitiveName(name: string): boolean {
  return SENSITIVE_NAME.test(name);
}

/** The path of an `rpc` call is its first argument, as in `login(password)`. Returns `paths` itself if it has no secret. */
export function maskPaths(method: string, paths: readonly string[]): readonly string[] {
  // Nearly every call fails the cheap test of `isSensitiveName`.
  const hasSecret = paths.length > 0 && isSensitiveName(method) && takesCredential(method);
  return hasSecret ? paths.map(() => SECRET_MASK) : paths;
}

/** A server may repeat the token that it rejects. */
export function maskError(error: string, secrets: readonly string[]): string {
  return secrets
    .filter((secret) => secret.length >= MIN_REPEATED_LENGTH)
    .reduce((text, secret) => text.replaceAll(secret, SECRET_MASK), error);
}

export function argumentsOf(call: RemoteCall, isHost: IsHost): CallValue[] {
  const args = call.args?.() ?? [];
  // The first argument may already be shown as the path.
  return pick(call, args[0] === call.paths()[0] ? args.slice(1) : args, isHost);
}

export function resultOf(call: RemoteCall, reply: unknown, isHost: IsHost): CallValue[] {
  return pick(call, [call.result?.(reply)], isHost);
}

function pick({ method }: RemoteCall, values: readonly unknown[], isHost: IsHost): CallValue[] {
  if (isSensitiveName(method)) return [];
  return values.flatMap((value) => scalarsIn('', value, 0, isHost)).slice(0, MAX_VALUES);
}

function scalarsIn(name: string, value: unknown, depth: number, isHost: IsHost): CallValue[] {
  if (value === undefined || value === null) return [];
  if (isSensitiveName(name)) return [{ name, text: SECRET_MASK }];
  if (typeof value !== 'object')
    return isShown(name, value, isHost) ? [{ name, text: `${value}` }] : [];
  if (depth === MAX_DEPTH || Symbol.iterator in value) return [];
  // Descriptors keep a getter from running a second time.
  return Object.entries(Object.getOwnPropertyDescriptors(value))
    .filter(([field, { enumerable }]) => enumerable && FIELD_NAME.test(field))
    .flatMap(([field, inner]) => scalarsIn(field, inner.value, depth + 1, isHost));
}

function isShown(name: string, value: unknown, isHost: IsHost): boolean {
  if (typeof value !== 'string') return ['number', 'bigint', 'boolean'].includes(typeof value);
  return (
    value !== '' &&
    value.length <= MAX_TEXT_LENGTH &&
    (HARMLESS_STRING_NAME.test(name) || isHost(value))
  );
}
