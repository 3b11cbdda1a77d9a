import type { Schemas } from '../../api/client';
import { Card, LineChart } from '../../components';
import { needsLogScale } from './axes';
import { ScaleButton, useScale } from './scale';

interface ChartCardProps {
  title: string;
  x: string;
  curves: [string, Schemas['Curve'] | undefined][];
  stepped?: boolean;
}

/** One curve for each sweep, with a choice of the scale. */
export function ChartCard({ title, x, curves, stepped }: ChartCardProps) {
  const series = curves.map(([label, curve]) => ({ label, x: curve?.steps ?? [], y: curve?.values ?? [], stepped }));
  const values = series.flatMap((one) => one.y);
  const scale = useScale(`${x}-scale`, values, needsLogScale(values));
  return (
    <Card title={title} actions={<ScaleButton scale={scale} />}>
      <LineChart label={title} x={x} series={series} height={240} scale={scale.value} />
    </Card>
  );
}

export function BestValueCard({ sweeps }: { sweeps: Schemas['Sweep'][] }) {
  return (
    <ChartCard
      title={`Best ${sweeps.some(({ options }) => options.repeats) ? 'mean' : 'value'} after each trial`}
      x="trial"
      curves={sweeps.map((sweep) => [sweep.id, sweep.bestSoFar])}
      stepped
    />
  );
}
