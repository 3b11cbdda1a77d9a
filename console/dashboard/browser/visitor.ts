import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium, type Browser, type BrowserContext, type Page } from 'playwright-core';
import type { Cluster } from './cluster';

export const WAIT_LIMIT_MILLIS = 180_000;

export function launchChromium(): Promise<Browser> {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const onPath = ['chromium', 'chromium-browser', 'google-chrome'].flatMap((name) =>
    folders.map((folder) => join(folder, name)),
  );
  const executablePath = process.env.MOBULA_CHROMIUM ?? onPath.find((file) => existsSync(file));
  if (!executablePath)
    throw new Error(
      'The browser tests need Chromium. Install it (Debian: apt-get install chromium), or set MOBULA_CHROMIUM to its path.',
    );
  return chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });
}

/** A browser tab that records errors, violations of the content security policy, dialogs, and requests to other hosts. */
export interface Visitor {
  page: Page;
  problems: string[];
}

export async function newVisitor(browser: Browser, url: string): Promise<Visitor> {
  const page = await browser.newPage({ baseURL: url, viewport: { width: 1280, height: 800 } });
  const problems: string[] = [];
  page.setDefaultTimeout(WAIT_LIMIT_MILLIS);
  page.on('pageerror', (error) => problems.push(`${page.url()}: ${error.message}`));
  page.on(
    'console',
    (message) =>
      message.type() === 'error' && problems.push(`${page.url()}: ${message.text()} ${message.location().url}`),
  );
  page.on('request', (request) => request.url().startsWith(`${url}/`) || problems.push(`Request to ${request.url()}`));
  page.on('dialog', (dialog) => {
    problems.push(`A script opened a dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  return { page, problems };
}

/** A tab whose browser has logged in with the cluster's token. */
export async function newAdmin(browser: Browser, cluster: Cluster): Promise<Visitor> {
  const visitor = await newVisitor(browser, cluster.url);
  await logInAsAdmin(visitor.page.context(), cluster);
  return visitor;
}

export async function logInAsAdmin(context: BrowserContext, cluster: Cluster): Promise<void> {
  const options = { data: { token: cluster.token }, timeout: WAIT_LIMIT_MILLIS, failOnStatusCode: true };
  await context.request.post(`${cluster.url}/api/v1/session`, options);
}

/** Waits until the page has a heading and all its sections have their data. */
export async function loaded(page: Page): Promise<void> {
  await page.locator('main h1').waitFor();
  await page.locator('[aria-busy=true]').first().waitFor({ state: 'detached' });
}

/** The longest time since the page was loaded in which it could not react. Chromium reports pauses from 50 ms. */
export function longestPauseMillis(page: Page): Promise<number> {
  return page.evaluate(() => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type: 'longtask', buffered: true });
    return Math.max(0, ...observer.takeRecords().map((pause) => pause.duration));
  });
}
