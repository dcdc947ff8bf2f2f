/** A tree view that loads the children of a node when it is expanded. */

import { useEffect, useState } from 'preact/hooks';
import type { InspectResult } from '../../engine/protocol.ts';
import { t } from '../language/language.ts';

interface TreeProps {
  /** The children are reloaded when this time changes. Nothing is loaded while it is undefined. */
  readonly at: number | undefined;
  /** The selected path. */
  readonly chosen: string;
  inspect(path: string): Promise<InspectResult>;
  onChoose(path: string): void;
}

export function Tree(props: TreeProps) {
  return (
    <nav class="tree" aria-label={t('Names')}>
      <ul>
        <Branch {...props} path="/" name="/" isOpen />
      </ul>
    </nav>
  );
}

interface BranchProps extends TreeProps {
  readonly path: string;
  readonly name: string;
  readonly isOpen?: boolean;
}

function Branch({ path, name, isOpen: startsOpen = false, ...tree }: BranchProps) {
  const { at, chosen, inspect, onChoose } = tree;
  const [isOpen, setOpen] = useState(startsOpen);
  const [childNames, setChildNames] = useState<readonly string[]>([]);
  useEffect(() => {
    if (!isOpen || at === undefined) return;
    inspect(path).then(
      (node) => setChildNames(node.names),
      () => setChildNames([]),
    );
  }, [isOpen, path, at]);

  return (
    <li>
      <button
        type="button"
        aria-expanded={isOpen}
        aria-current={path === chosen}
        onClick={() => {
          setOpen(path !== chosen || !isOpen);
          onChoose(path);
        }}
      >
        {name}
      </button>
      {isOpen && childNames.length > 0 && (
        <ul>
          {childNames.map((child) => (
            <Branch key={child} {...tree} path={childPath(path, child)} name={child} />
          ))}
        </ul>
      )}
    </li>
  );
}

function childPath(path: string, child: string): string {
  return `${path === '/' ? '' : path}/${child.replace(/\/$/, '')}`;
}
