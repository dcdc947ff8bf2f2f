/** WebHDFS for extended attributes, storage policies and erasure coding. */

import { json } from '../../../core/stdlib/java/index.ts';
import type { ErasureCodingPolicy } from '../erasure/policies.ts';
import { HOT, policyById, type StoragePolicy } from '../protocols/storage-policy.ts';
import {
  checkXAttrName,
  decodeXAttrValue,
  encodeXAttrValue,
  type XAttrCodec,
  type XAttrSetFlag,
} from '../protocols/xattr.ts';
import type { Operation } from './operation.ts';
import { invalid } from './parameters.ts';
import { fileNotFound } from './remote-exception.ts';

const CODECS = ['TEXT', 'HEX', 'BASE64'] as const satisfies readonly XAttrCodec[];
const FLAGS = ['CREATE', 'REPLACE'] as const satisfies readonly XAttrSetFlag[];

export const ATTRIBUTE_OPERATIONS = {
  GET: {
    async GETXATTRS({ op, namenode, src, call, parameters }) {
      const codec = oneOf(CODECS, 'encoding', parameters.required(op, 'encoding'));
      const names = parameters.texts('xattr.name').map(checkXAttrName);
      const found = await namenode.getXAttrs({ src, names }, call);
      const shown = (value: string) => (value === '' ? null : encodeXAttrValue(value, codec));
      return { XAttrs: found.map(({ name, value }) => ({ name, value: shown(value) })) };
    },
    /** Hadoop sends the list as JSON inside a string. */
    async LISTXATTRS({ namenode, src, call }) {
      return { XAttrNames: json(await namenode.listXAttrs({ src }, call)) };
    },
    async GETALLSTORAGEPOLICY({ namenode, call }) {
      const all = await namenode.getStoragePolicies({}, call);
      return { BlockStoragePolicies: { BlockStoragePolicy: all.map(storagePolicy) } };
    },
    async GETSTORAGEPOLICY({ namenode, src, call }) {
      const status = await namenode.getFileInfo({ src }, call);
      if (!status) throw fileNotFound(`File/Directory does not exist: ${src}`);
      const policy = policyById(status.storagePolicy ?? HOT.id) ?? HOT;
      return { BlockStoragePolicy: storagePolicy(policy) };
    },
    async GETECPOLICY({ namenode, src, call }) {
      const policy = await namenode.getErasureCodingPolicy({ src }, call);
      return policy ? codingPolicy(policy) : 'null';
    },
  },
  PUT: {
    async SETXATTR({ op, namenode, src, call, parameters }) {
      const name = checkXAttrName(parameters.required(op, 'xattr.name'));
      const value = decodeXAttrValue(parameters.text('xattr.value') ?? '');
      const words = parameters.text('flag')?.split(',') ?? [];
      const flags = words.map((word) => oneOf(FLAGS, 'flag', word.trim()));
      await namenode.setXAttr({ src, xattr: { name, value }, flags }, call);
    },
    REMOVEXATTR: ({ op, namenode, src, call, parameters }) =>
      namenode.removeXAttr(
        { src, name: checkXAttrName(parameters.required(op, 'xattr.name')) },
        call,
      ),
    SETSTORAGEPOLICY: ({ op, namenode, src, call, parameters }) =>
      namenode.setStoragePolicy({ src, policy: parameters.required(op, 'storagepolicy') }, call),
    SATISFYSTORAGEPOLICY: ({ namenode, src, call }) => namenode.satisfyStoragePolicy({ src }, call),
    SETECPOLICY: ({ op, namenode, src, call, parameters }) =>
      namenode.setErasureCodingPolicy({ src, policy: parameters.required(op, 'ecpolicy') }, call),
    ENABLEECPOLICY: ({ op, namenode, call, parameters }) =>
      namenode.enableErasureCodingPolicy({ policy: parameters.required(op, 'ecpolicy') }, call),
    DISABLEECPOLICY: ({ op, namenode, call, parameters }) =>
      namenode.disableErasureCodingPolicy({ policy: parameters.required(op, 'ecpolicy') }, call),
  },
  POST: {
    UNSETSTORAGEPOLICY: ({ namenode, src, call }) => namenode.unsetStoragePolicy({ src }, call),
    UNSETECPOLICY: ({ namenode, src, call }) => namenode.unsetErasureCodingPolicy({ src }, call),
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, Operation>>>>;

function oneOf<T extends string>(all: readonly T[], name: string, text: string): T {
  const found = all.find((constant) => constant === text.toUpperCase());
  if (found) return found;
  throw invalid(name, `${text} is not one of ${all.join(', ')}.`);
}

/** The JSON form of a `BlockStoragePolicy`, with its fields in alphabetical order. */
function storagePolicy(policy: StoragePolicy): object {
  return {
    // A policy with `RAM_DISK` can be set only when a file is created.
    copyOnCreateFile: policy.types.includes('RAM_DISK'),
    creationFallbacks: policy.creationFallbacks,
    id: policy.id,
    name: policy.name,
    replicationFallbacks: policy.replicationFallbacks,
    storageTypes: policy.types,
  };
}

function codingPolicy(policy: ErasureCodingPolicy): object {
  const { id, name, codec: codecName, cellBytes: cellSize } = policy;
  const units = { numDataUnits: policy.dataUnits, numParityUnits: policy.parityUnits };
  return {
    name,
    schema: { codecName, ...units, extraOptions: {} },
    cellSize,
    id,
    replicationPolicy: false,
    ...units,
    codecName,
    systemPolicy: true,
  };
}
