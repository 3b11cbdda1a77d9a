import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const root = resolve('../..');

/** A cluster in a temporary folder. */
export class Cluster {
  private readonly folder = mkdtempSync(join(tmpdir(), 'mobula-browser-'));
  private readonly dir = join(this.folder, 'cluster');
  private address = '';
  url = '';

  constructor(private readonly nodes = 2) {}

  /** Starts the cluster. A restart keeps the port of the dashboard. */
  start(more: string[] = []): void {
    const port = this.url ? new URL(this.url).port : 0;
    const settings = [`api.port=${port}`, ...more].flatMap((setting) => ['--set', setting]);
    const said = this.mobula('cluster', 'up', '--nodes', String(this.nodes), '--cpus', '2', ...settings);
    const url = /http:\/\/[\w.]+:\d+/.exec(said)?.[0];
    if (!url) throw new Error(`The cluster printed no address of the dashboard: ${said}`);
    this.url = url;
    this.address = /MOBULA_ADDRESS=(\S+)/.exec(said)?.[1] ?? '';
  }

  get token(): string {
    return readFileSync(join(this.dir, 'token'), 'utf8').trim();
  }

  /** Compiles a program of this folder, and returns the path of its jar. */
  buildJar(main: string): string {
    const tool = (name: string, ...words: string[]) =>
      execFileSync(join(process.env.JAVA_HOME ?? '', 'bin', name), words);
    const classes = join(this.folder, 'classes');
    const jar = join(this.folder, 'workload.jar');
    tool('javac', '-proc:none', '-cp', join(root, 'dist/lib/*'), '-d', classes, `browser/${main}.java`);
    tool('jar', '--create', '--file', jar, '--main-class', main, '-C', classes, '.');
    return jar;
  }

  kill(name: string): void {
    const { nodes } = JSON.parse(readFileSync(join(this.dir, 'supervisor.json'), 'utf8')) as {
      nodes: { name: string; pid: number }[];
    };
    const node = nodes.find((candidate) => candidate.name === name);
    if (!node) throw new Error(`The cluster has no node ${name}.`);
    process.kill(node.pid, 'SIGKILL');
  }

  stop(): void {
    this.mobula('cluster', 'down');
  }

  remove(): void {
    try {
      this.stop();
    } finally {
      rmSync(this.folder, { recursive: true, force: true });
    }
  }

  /** Runs `mobula ui` for a folder without a cluster, and passes its login link to `visit`. */
  async withEmbeddedServer(visit: (link: string) => Promise<void>): Promise<void> {
    const embedded = new Embedded();
    try {
      await visit(await embedded.serve());
    } finally {
      await embedded.remove();
    }
  }

  /** Runs a program outside the cluster, to its end. */
  run(source: string, ...words: string[]): void {
    this.mobulaWith({ MOBULA_ADDRESS: this.address, MOBULA_FILES: 'off' }, 'run', source, ...words);
  }

  /** Starts a Python program outside the cluster, and waits for its first output. */
  async startPython(script: string): Promise<ChildProcess> {
    const variables = { MOBULA_ADDRESS: this.address, PYTHONPATH: join(root, 'ml-lib/python/src/main/python') };
    const program = spawn('python', [script], {
      cwd: 'browser',
      env: { ...environment(this.dir), ...variables, MOBULA_FILES: 'off', PYTHONDONTWRITEBYTECODE: '1' },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await Promise.race([once(program.stdout, 'data'), once(program, 'exit')]);
    return program;
  }

  apply(workflow: string): void {
    const file = join(this.folder, 'workflow.yaml');
    writeFileSync(file, workflow);
    this.mobula('workflow', 'apply', file);
  }

  mobula(...words: string[]): string {
    return this.mobulaWith({}, ...words);
  }

  mobulaWith(variables: NodeJS.ProcessEnv, ...words: string[]): string {
    return execFileSync(join(root, 'mobula'), words, {
      env: { ...environment(this.dir), ...variables },
      encoding: 'utf8',
      stdio: 'pipe',
    });
  }
}

/** A temporary folder for embedded programs. */
export class Embedded {
  private readonly folder = mkdtempSync(join(tmpdir(), 'mobula-browser-'));
  private readonly env = environment(join(this.folder, 'embedded'));
  private stop?: () => Promise<unknown>;

  /** Starts `mobula ui`, and returns its login link. */
  async serve(): Promise<string> {
    const server = spawn(join(root, 'mobula'), ['ui', '--no-open', '--port', '0'], {
      env: this.env,
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    const ended = once(server, 'exit');
    this.stop = () => {
      server.kill();
      return ended;
    };
    const [link] = (await Promise.race([once(server.stdout, 'data'), ended])) as unknown[];
    return String(link).trim();
  }

  /** Runs a program to its end. Its argument is a folder for its files. */
  run(source: string): void {
    execFileSync(join(root, 'mobula'), ['run', source, join(this.folder, 'files')], { env: this.env, stdio: 'pipe' });
  }

  async remove(): Promise<void> {
    await this.stop?.();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

/** Keeps the developer's own cluster out of the tests. */
function environment(dir: string): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(([name]) => !/^MOBULA_(ADDRESS|TOKEN|PROJECT|CA|CONFIG)$/.test(name));
  return { ...Object.fromEntries(kept), MOBULA_DIR: dir };
}
