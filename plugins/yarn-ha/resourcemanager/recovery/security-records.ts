/**
 * The secret keys for tokens that the ResourceManager writes to its state store. The simulation never uses them:
 * they are random bytes of the right length, in the right records.
 */

import { create, toBinary } from '@bufbuild/protobuf';
import type { System } from '../../../../core/plugin/index.ts';
import { JAVA, JavaException } from '../../../hadoop-common/api.ts';
import { AMRMTokenSecretManagerStateSchema } from '../../proto/recovery_pb.ts';
import { NULL_POINTER, parseRecord } from './message-parts.ts';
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
/** An id, an expiry time of 7 bytes, a length and the key. */
const MASTER_KEY_BYTES = 9 + KEY_BYTES;

/**
 * Writes the secret keys to the state store when a ResourceManager becomes active. An attempt that has not ended
 * needs the stored key of its token. @throws JavaException if a stored key is damaged
 */
export async function storeKeys(
  sys: System,
  backend: StateBackend,
  hasLiveAttempt: boolean,
): Promise<void> {
  const random = sys.random('security-records');
  if (backend.isFileSystem) await checkKeyFiles(backend);

  const stored = await backend.read(AMRM);
  if (!stored || !parseRecord(AMRMTokenSecretManagerStateSchema, stored).currentMasterKey) {
    // In ZooKeeper, the znode exists before it has a key.
    if (hasLiveAttempt || (stored && backend.isFileSystem)) throw new JavaException(NULL_POINTER);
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

/** @throws JavaException if the file of a key or of the certificate is cut short */
async function checkKeyFiles(backend: StateBackend): Promise<void> {
  for (const name of await backend.list(MASTER_KEYS)) {
    const key = await backend.read(`${MASTER_KEYS}/${name}`);
    if (key && key.length < MASTER_KEY_BYTES) throw new JavaException(JAVA.eof);
  }

  const certificate = await backend.read(`${CERTIFICATE}/caCert`);
  const key = await backend.read(`${CERTIFICATE}/caPrivateKey`);
  if (!certificate || !key) return;
  if (certificate.length < CERTIFICATE_BYTES.caCert) {
    const why = certificate.length === 0 ? 'Empty input' : 'Incomplete BER/DER data';
    const text = `Could not parse certificate: java.io.IOException: ${why}`;
    throw new JavaException('java.security.cert.CertificateException', text);
  }

  if (key.length < CERTIFICATE_BYTES.caPrivateKey) {
    const why = key.length === 0 ? 'Missing key encoding' : 'IOException : null';
    const text = `java.security.InvalidKeyException: ${why}`;
    throw new JavaException('java.security.spec.InvalidKeySpecException', text);
  }
}

/** Encodes a timestamp like `WritableUtils.writeVLong`: a length byte, then the value's big-endian bytes. */
function javaLong(value: number): readonly number[] {
  const bytes: number[] = [];
  for (let rest = value; rest > 0; rest = Math.floor(rest / 256)) bytes.unshift(rest % 256);
  return [(-112 - bytes.length) & 0xff, ...bytes];
}
