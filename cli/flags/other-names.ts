/** The heading under which the help lists flags that overlap with the ones that it teaches. */

export const OTHER_NAMES = 'Other names:';
