import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Code, Empty, GraphCanvas, Section } from '../../components';
import { formatBytes, formatCount } from '../../text/format';
import { Box, kindOf } from '../runs/Graph';
import { FOLDED, ON_REGISTRATION } from '../runs/run';
import { useVersionChoice, type Versioned } from './Versions';

/** The files of one version. */
export function Source(workflow: Versioned) {
  const [number, choice] = useVersionChoice(workflow, 'version');
  const version = useGet(
    '/api/v1/workflows/{name}/versions/{number}',
    { path: { name: workflow.name, number } },
    ON_REGISTRATION,
  );
  return (
    <Section title="Files" actions={choice} of={version}>
      {({ files }) =>
        files.length === 0 ? (
          <Empty title="No source is stored">Only workflow files keep their source with each version.</Empty>
        ) : (
          files.map(({ path, text, sizeBytes }) => (
            <div key={path} className="stack tight">
              <h3 className="wrap">{path}</h3>
              {text === undefined ? (
                <p className="muted">{formatBytes(sizeBytes)}, not shown as text</p>
              ) : (
                <Code text={text} maxHeight={900} />
              )}
            </div>
          ))
        )
      }
    </Section>
  );
}

/** The number of `--series` colours, without the grey one. */
const COLORS = 7;

/** Steps of one kind share a colour. */
function Boxes({ nodes }: { nodes: Schemas['RunGraph']['nodes'] }) {
  const kinds = [...new Set(nodes.filter((node) => !node.frame).map(kindOf))];
  const colorOf = (kind: string) => `var(--series-${Math.max(0, kinds.indexOf(kind)) % COLORS})`;
  return nodes.map((node) => <Box key={node.name} node={node} color={colorOf(kindOf(node))} />);
}

export function VersionGraph(workflow: Versioned) {
  const [number, choice] = useVersionChoice(workflow, 'version');
  const graph = useGet(
    '/api/v1/workflows/{name}/versions/{number}/graph',
    { path: { name: workflow.name, number }, query: FOLDED },
    ON_REGISTRATION,
  );
  return (
    <Section title="Steps and their dependencies" actions={choice} of={graph} flush>
      {({ nodeCount, width, height, nodes, edges }) =>
        nodes.length === 0 ? (
          <Empty
            title={nodeCount === 0 ? 'This workflow is plain code' : `The graph has ${formatCount(nodeCount)} nodes`}
          >
            Open a run to see its steps.
          </Empty>
        ) : (
          <div className="graph">
            <GraphCanvas label="Graph" width={width} height={height} edges={edges}>
              <Boxes nodes={nodes} />
            </GraphCanvas>
          </div>
        )
      }
    </Section>
  );
}
