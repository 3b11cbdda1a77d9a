import type { Schemas } from '../../api/client';
import { concernsRun } from '../../api/runFeed';
import { get } from '../../api/useGet';
import { usePoll } from '../../api/usePoll';
import { Link, path, useQueryParam } from '../../app/router';
import { Card, Empty, Loaded, Notice, Page, Table } from '../../components';
import { formatCount, formatNumber, formatWord } from '../../text/format';
import { BestValueCard, ChartCard } from './ChartCard';
import { valueOf } from './values';
import './sweeps.css';

export const MOST_COMPARED = 6;

interface Compared {
  sweep: Schemas['Sweep'];
  bestCurve?: Schemas['Curve'];
}

async function load(id: string, signal: AbortSignal): Promise<Compared> {
  const [sweep, best] = await Promise.all([
    get('/api/v1/sweeps/{id}', { path: { id } }, signal),
    get('/api/v1/sweeps/{id}/curves', { path: { id }, query: { trials: 1 } }, signal),
  ]);
  return { sweep, bestCurve: best.curves[0]?.curve };
}

export function ComparePage() {
  const [text] = useQueryParam('ids');
  const ids = [...new Set(text.split(',').filter(Boolean))].slice(0, MOST_COMPARED);
  const all = usePoll(`compare ${text}`, (signal) => Promise.all(ids.map((id) => load(id, signal))), {
    everyMillis: 5000,
    follows: (changes) => ids.some((id) => concernsRun(changes, id)),
  });
  return (
    <Page title="Compare" parents={[{ label: 'Sweeps', to: '/sweeps' }]}>
      {ids.length === 0 ? (
        <Empty title="Select sweeps in their list first" />
      ) : (
        <Loaded of={all}>{(data) => <Comparison all={data} />}</Loaded>
      )}
    </Page>
  );
}

function Comparison({ all }: { all: Compared[] }) {
  const sweeps = all.map((one) => one.sweep);
  const namesOf = (part: (sweep: Schemas['Sweep']) => string[]) => [...new Set(sweeps.flatMap(part))];
  const row = (label: string, cell: (sweep: Schemas['Sweep']) => string | undefined) => ({
    label,
    cells: sweeps.map(cell),
  });
  const rows = [
    row('Objective', (sweep) => `${sweep.direction} ${sweep.objective}`),
    row('Best value', (sweep) => formatNumber(sweep.best?.value)),
    row('Best trial', (sweep) => sweep.best?.id),
    ...namesOf((sweep) => sweep.parameters).map((name) =>
      row(`Best ${name}`, (sweep) => valueOf(sweep.best?.config ?? {}, name)),
    ),
    row('Trials ended', (sweep) => `${formatCount(sweep.endedTrials)} of ${formatCount(sweep.trials)}`),
    row('Reports', (sweep) => formatCount(sweep.reports)),
    ...namesOf((sweep) => Object.keys(sweep.options)).map((name) =>
      row(formatWord(name), (sweep) => valueOf(sweep.options, name)),
    ),
  ];
  return (
    <>
      {new Set(rows[0]?.cells).size > 1 && (
        <Notice tone="warn">These sweeps have different objectives, so their values may not be comparable.</Notice>
      )}
      <div className="columns">
        <BestValueCard sweeps={sweeps} />
        <ChartCard
          title="Learning curve of the best trial"
          x="iteration"
          curves={all.map(({ sweep, bestCurve }) => [sweep.id, bestCurve])}
        />
      </div>
      <Card title="Side by side" hint="Values that differ are bold." flush>
        <Table
          label="Sweeps side by side"
          rows={rows}
          columns={[
            { header: 'Sweep', cell: ({ label }) => <span className="muted">{label}</span> },
            ...sweeps.map(({ id }, index) => ({
              header: id,

              cell: ({ label, cells }: (typeof rows)[number]) => {
                const text = cells[index];
                if (text && label === 'Best trial') return <Link to={path`/sweeps/${id}?trial=${text}`}>{text}</Link>;
                return (
                  text && (
                    <div className="compared wrap">{new Set(cells).size > 1 ? <strong>{text}</strong> : text}</div>
                  )
                );
              },
            })),
          ]}
        />
      </Card>
    </>
  );
}
