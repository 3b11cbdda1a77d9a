import { useState, type CSSProperties } from 'react';
import type { Schemas } from '../../api/client';
import { get, useGet } from '../../api/useGet';
import { Empty, GraphCanvas, Section, toneOf } from '../../components';
import { formatCount } from '../../text/format';
import { FOLDED, outcomeOf, sum, type CountedSteps, type Run } from './run';
import { openStep, openSteps } from './StepLink';

type Node = Schemas['RunGraph']['nodes'][number];

const MOST_NODES = 5000;

/** The steps and their dependencies. All items of a map share one node. */
export function Graph({ run, names }: { run: Run; names: Schemas['StepNameProgress'][] }) {
  const [mostNodes, setMostNodes] = useState<number>();
  const path = { id: run.id };
  const polled = useGet('/api/v1/runs/{id}/graph', { path, query: { ...FOLDED, mostNodes } }, { keepPrevious: true });

  const counts = new Map(names.map(({ name, answers, marks }) => [name, { answers, marks }]));

  async function open({ name, states }: Node) {
    const page =
      sum(states) === 1
        ? await get('/api/v1/runs/{id}/steps', { path, query: { ...FOLDED, name, limit: 1 } }).catch(() => undefined)
        : undefined;
    if (page?.items[0]) openStep(page.items[0].path);
    else openSteps(name);
  }

  return (
    <Section of={polled} flush>
      {({ nodeCount, plainCode, width, height, nodes, edges }) => {
        if (nodeCount === 0) return <Empty title="No step has begun" />;
        if (nodes.length === 0) {
          return (
            <Empty title={`The graph has ${formatCount(nodeCount)} nodes`}>
              {nodeCount > MOST_NODES ? (
                'That is too many to draw. The table of steps lists them.'
              ) : (
                <button type="button" className="button" onClick={() => setMostNodes(MOST_NODES)}>
                  Draw it
                </button>
              )}
            </Empty>
          );
        }
        return (
          <>
            {plainCode && (
              <p className="padded muted">
                This workflow is plain code. Its steps are drawn in the order in which they began.
              </p>
            )}
            <div className="graph">
              <GraphCanvas label="Graph" width={width} height={height} edges={edges}>
                {nodes.map((node) => (
                  <Box key={node.name} node={{ ...node, ...counts.get(node.name) }} onOpen={() => void open(node)} />
                ))}
              </GraphCanvas>
            </div>
          </>
        );
      }}
    </Section>
  );
}

export const kindOf = (node: Node) => node.fileKind ?? node.kind;

interface BoxProps {
  node: Node & CountedSteps;
  /** Without it, the node belongs to no run, and shows its kind in place of a state. */
  onOpen?: () => void;
  /** The colour of a node that has no state. */
  color?: string;
}

export function Box({ node, onOpen, color }: BoxProps) {
  const { state, text } = outcomeOf(node);
  const kind = kindOf(node);
  const classes = [
    'graph-node',
    `tone-${state ? toneOf(state) : 'idle'}`,
    node.frame && 'frame',
    onOpen && !state && 'not-started',
  ];
  return (
    <g
      className={classes.filter(Boolean).join(' ')}
      transform={`translate(${node.x} ${node.y})`}
      role={onOpen && 'button'}
      tabIndex={onOpen && 0}
      style={onOpen ? undefined : ({ cursor: 'auto', '--tone-fill': color } as CSSProperties)}
      onClick={onOpen}
      onKeyDown={(event) => event.key === 'Enter' && onOpen?.()}
    >
      <title>{node.name}</title>
      <rect width={node.width} height={node.height} rx={8} />
      <text x={12} y={20}>
        <tspan className="graph-title">{node.title}</tspan>
        {onOpen && kind !== 'task' && <tspan className="graph-kind">{` ${kind}`}</tspan>}
      </text>
      <text x={12} y={37} className="graph-state">
        {onOpen ? text : kind}
      </text>
    </g>
  );
}
