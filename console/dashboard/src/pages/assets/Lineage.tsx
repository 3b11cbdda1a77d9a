import { useLayoutEffect, useRef } from 'react';
import type { Schemas } from '../../api/client';
import { Link } from '../../app/router';
import { GraphCanvas } from '../../components';
import { formatCount, formatWord } from '../../text/format';
import { assetLink, TONES } from './asset';

type Node = Schemas['AssetGroup']['nodes'][number];

/** Assets below their inputs. The asset `current` is marked, and begins in the middle of the view. */
export function Lineage({ graph: { total, groups }, current }: { graph: Schemas['AssetGraph']; current?: string }) {
  const view = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const outer = view.current?.getBoundingClientRect();
    const marked = view.current?.querySelector('[aria-current]')?.getBoundingClientRect();
    if (!outer || !marked) return;
    view.current?.scrollBy(
      marked.x + marked.width / 2 - (outer.x + outer.width / 2),
      marked.y + marked.height / 2 - (outer.y + outer.height / 2),
    );
  }, [current]);
  const drawn = groups.reduce((sum, group) => sum + group.nodes.length, 0);
  return (
    <>
      {drawn < total && (
        <p className="padded muted">
          {current === undefined
            ? `${formatCount(drawn)} of ${formatCount(total)} assets are drawn. Search by name, or open an asset to see its own lineage.`
            : `The nearest ${formatCount(drawn)} of ${formatCount(total)} assets are drawn. Open one to see more from there.`}
        </p>
      )}
      <div ref={view} className={current === undefined ? 'graph lineage' : 'graph lineage short'}>
        {groups.map(({ nodes, ...drawing }) => (
          <GraphCanvas key={nodes[0]?.name} label={`Lineage of ${current ?? nodes[0]?.name}`} {...drawing}>
            {nodes.map((node) => (
              <Box key={node.name} node={node} isCurrent={node.name === current} />
            ))}
          </GraphCanvas>
        ))}
      </div>
    </>
  );
}

function Box({ node, isCurrent }: { node: Node; isCurrent: boolean }) {
  const { name, state, inputs } = node;
  const label = `${name}, ${state}${inputs.length > 0 ? `, made from ${inputs.join(', ')}` : ''}`;
  return (
    <Link
      to={assetLink(name)}
      className={`graph-node tone-${TONES[state]}${state === 'missing' ? ' not-started' : ''}`}
      aria-label={label}
      aria-current={isCurrent || undefined}
    >
      <title>{label}</title>
      <rect x={node.x} y={node.y} width={node.width} height={node.height} rx={8} />
      <text x={node.x + 12} y={node.y + 20} className="graph-title">
        {node.title}
      </text>
      <text x={node.x + 12} y={node.y + 37} className="graph-state">
        {formatWord(state)}
      </text>
    </Link>
  );
}
