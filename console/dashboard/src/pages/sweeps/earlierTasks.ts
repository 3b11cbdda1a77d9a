const MIN_DIGITS = 2;

/**
 * The tasks under which a trial may have printed before the sweep's last start. A sweep with fewer trials pads their
 * numbers with fewer zeros, so `trial-007` may have been `trial-07`.
 */
export function earlierTasks({ name, earlierJobs = [] }: { name: string; earlierJobs?: string[] }, trial: string) {
  let digits = trial.replace('trial-', '');
  const ids = [trial];
  while (digits.length > MIN_DIGITS && digits.startsWith('0')) ids.unshift(`trial-${(digits = digits.slice(1))}`);
  return earlierJobs.flatMap((job) => ids.map((id) => ({ job, task: `${name}/${id}` })));
}
