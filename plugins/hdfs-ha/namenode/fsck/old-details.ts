/** The part of `fsck`'s output that keeps the modelled format on Hadoop 2. */

import { msg, type UnmodelledDifference } from '../../../../core/plugin/internal.ts';
import { HADOOP } from '../../../hadoop-common/api.ts';

export const OLD_FSCK_DETAILS: UnmodelledDifference = {
  product: HADOOP,
  releases: { before: '3.0' },
  name: msg`[fsck-details] The detailed output of fsck`,
  what: msg`[fsck-details-differ] the lines about individual files and blocks have a different format`,
  isMinor: true,
  isLenient: true,
  source: '`NamenodeFsck` of 2.7.7, 2.10.2 and 3.0.3',
};
