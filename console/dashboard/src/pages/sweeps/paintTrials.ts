import { resolveColor } from '../../app/theme';

const GOOD_SHARE = 0.1;

/**
 * Paints a shape for each trial: the best selected trial bold, the best tenth orange, failed ones red, and unselected trials pale.
 *
 * @param selected has the best trial first
 * @param failed the number of failed trials, which come last
 * @param trace adds the shape of a trial to the pen's path
 */
export function paintTrials(
  canvas: HTMLCanvasElement,
  size: { width: number; height: number },
  selected: readonly boolean[],
  failed: number,
  trace: (pen: CanvasRenderingContext2D, trial: number) => void,
) {
  [canvas.width, canvas.height] = [size.width * devicePixelRatio, size.height * devicePixelRatio];
  const pen = canvas.getContext('2d');
  if (!pen) return;
  pen.scale(devicePixelRatio, devicePixelRatio);
  const paint = (trial: number, color: string, alpha: number) => {
    [pen.strokeStyle, pen.fillStyle, pen.globalAlpha] = [color, color, alpha];
    pen.beginPath();
    trace(pen, trial);
    pen.stroke();
  };
  const count = selected.length - failed;
  const opacity = (shapes: number) => Math.min(0.8, 5 / Math.sqrt(shapes));

  const pale = resolveColor('var(--idle-fill)');
  selected.forEach((isSelected, trial) => isSelected || paint(trial, pale, opacity(selected.length) / 4));

  const [good, other] = [resolveColor('var(--series-1)'), resolveColor('var(--series-0)')];
  const chosen = selected.filter(Boolean).length;
  const bad = resolveColor('var(--bad-fill)');
  for (let trial = count; trial < selected.length; trial++) if (selected[trial]) paint(trial, bad, opacity(chosen));
  for (let trial = count - 1; trial >= 0; trial--) {
    if (!selected[trial]) continue;
    if (trial < count * GOOD_SHARE) paint(trial, good, opacity(chosen / 2));
    else paint(trial, other, opacity(chosen) * 0.7);
  }
  pen.lineWidth = 2;
  const best = selected.slice(0, count).indexOf(true);
  if (best >= 0) paint(best, resolveColor('var(--text)'), 1);
}
