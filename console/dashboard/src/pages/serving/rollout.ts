import type { Schemas } from '../../api/client';
import type { Tone } from '../../components/tones';
import { formatDuration, formatNumber, plural } from '../../text/format';

type Deployment = Pick<Schemas['Deployment'], 'state' | 'version' | 'targetVersion' | 'targetReplicas'>;

/** The part of a deployment's details that describes its versions. */
export interface Rollout extends Pick<Schemas['DeploymentDetails'], 'candidate' | 'rollbackVersion'> {
  deployment: Deployment;
}

/** Whether the deployment is healthy and needs no replica, because it has no requests. */
export function isScaledToZero({ state, targetReplicas }: Deployment): boolean {
  return state === 'RUNNING' && targetReplicas === 0;
}

type Version = Pick<Schemas['DeploymentVersion'], 'version' | 'end' | 'problem'>;

const ENDS: Record<NonNullable<Version['end']>, { state: string; tone: Tone; sentence: string }> = {
  FAILED: { state: 'failed', tone: 'bad', sentence: 'has failed to start' },
  ROLLED_BACK_ON_ERRORS: { state: 'rolled back', tone: 'bad', sentence: 'was rolled back because of its errors' },
  ROLLED_BACK_BY_USER: { state: 'rolled back', tone: 'idle', sentence: 'was rolled back by a user' },
  WITHDRAWN: { state: 'withdrawn', tone: 'idle', sentence: 'was withdrawn before it served' },
};

/** A version that was rolled back goes on serving if the earlier one cannot start. */
function endOf({ version, end }: Version, deployment: Deployment) {
  return end && version !== deployment.targetVersion ? ENDS[end] : undefined;
}

/** Says what has become of the newest version, if it was given up. */
export function endNotice(newest: Version | undefined, { deployment }: Rollout) {
  const end = newest && endOf(newest, deployment);
  return end && { tone: end.tone, title: `Version ${newest.version} ${end.sentence}`, text: newest.problem };
}

/** The badge of one entry in the list of versions. */
export function versionState(entry: Version, { deployment, candidate }: Rollout): { state: string; tone?: Tone } {
  const end = endOf(entry, deployment);
  if (end) return { state: end.state, tone: end.tone };
  const { version } = entry;
  if (version === deployment.version) return { state: 'serving', tone: 'good' };
  if (version === candidate?.version) return { state: candidate.kind, tone: 'busy' };
  if (version === deployment.targetVersion) return { state: 'deploying' };
  return { state: version > deployment.version ? 'withdrawn' : 'replaced' };
}

/** Says why the form for a test request has no route to offer. */
export function noFormReason({ version, routes }: Pick<Schemas['Deployment'], 'version' | 'routes'>) {
  if (version === 0) return { title: 'No version serves yet' };
  if (routes.length === 0)
    return { title: 'No HTTP routes', text: 'Programs call this deployment through its handle.' };
  return { title: 'No route fits this form', text: 'It sends only POST requests, to paths without parameters.' };
}

/** Says what a rollback would do now; `undefined` if none is possible. */
export function rollbackEffect({ deployment, candidate, rollbackVersion }: Rollout): string | undefined {
  if (rollbackVersion === undefined) return undefined;
  if (rollbackVersion !== deployment.version)
    return `Version ${rollbackVersion} replaces version ${deployment.version}, with its own options and token.`;
  const change = candidate ? candidate.kind.toLowerCase() : `update to version ${deployment.targetVersion}`;
  return `The ${change} ends. Version ${rollbackVersion} answers all requests.`;
}

/** `2 open requests for each replica`, `a latency of 200 ms` */
export function formatScalingTarget({ targetOngoing, targetLatencyMillis }: Schemas['DeploymentAutoscaling']): string {
  if (targetOngoing === undefined) return `a latency of ${formatDuration(targetLatencyMillis)}`;
  return `${formatNumber(targetOngoing)} open ${targetOngoing === 1 ? 'request' : 'requests'} for each replica`;
}

/** `0 to 8 replicas` */
export function formatScalingRange({ minReplicas, maxReplicas }: Schemas['DeploymentAutoscaling']): string {
  return `${minReplicas} to ${plural(maxReplicas, 'replica')}`;
}
