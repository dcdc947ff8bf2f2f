/**
 * The secret keys for tokens that the ResourceManager writes to its state store. The simulation never uses them:
 * they are random bytes of the right length, in the right records.
 */

import { create, toBinary } from '@bufbuild/protobuf';
import type { System } from '../../../../core/plugin/index.ts';
import { AMRMTokenSecretManagerStateSchema } from '../../proto/recovery_pb.ts';
import type { StateBackend } from './state-backend.ts';

const AMRM = 'AMRMTokenSecretManagerRoot';
const MASTER_KEYS = 'RMDTSecretManagerRoot/RMDTMasterKeysRoot';
const CERTIFICATE = 'ProxyCARoot';
const KEYS_PER_ACTIVATION = 2;
const KEY_BYTES = 8;
const CERTIFICATE_BYTES = { caCert: 773, caPrivateKey: 1217 } as const;
const DAY_MS = 86_400_000;
/** A key is renewed after a day, and its tokens live for seven more. */
const KEY_LIFETIME_MS = 8 * DAY_MS;

/** Writes the secret keys to the state store when a ResourceManager becomes active. */
export async function storeKeys(sys: System, backend: StateBackend): Promise<void> {
  const random = sys.random('security-records');
  if (((await backend.read(AMRM)) ?? []).length === 0) {
    const state = create(AMRMTokenSecretManagerStateSchema, {
      currentMasterKey: {
        keyId: random.int(-(2 ** 31), 2 ** 31 - 1),
        bytes: random.bytes(KEY_BYTES),
      },
    });
    await backend.write(AMRM, toBinary(AMRMTokenSecretManagerStateSchema, state));
  }
  const known = (await backend.list(MASTER_KEYS)).map((name) => Number(name.split('_')[1]));
  const newest = Math.max(0, ...known);
  for (let id = newest + 1; id <= newest + KEYS_PER_ACTIVATION; id++) {
    const expiryTime = sys.clock.wall() + KEY_LIFETIME_MS;
    const key = Uint8Array.of(id, ...javaLong(expiryTime), KEY_BYTES, ...random.bytes(KEY_BYTES));
    await backend.write(`${MASTER_KEYS}/DelegationKey_${id}`, key);
  }
  for (const [name, length] of Object.entries(CERTIFICATE_BYTES)) {
    await backend.write(`${CERTIFICATE}/${name}`, random.bytes(length));
  }
}

/** Encodes a timestamp like `WritableUtils.writeVLong`: a length byte, then the value's big-endian bytes. */
function javaLong(value: number): readonly number[] {
  const bytes: number[] = [];
  for (let rest = value; rest > 0; rest = Math.floor(rest / 256)) bytes.unshift(rest % 256);
  return [(-112 - bytes.length) & 0xff, ...bytes];
}
