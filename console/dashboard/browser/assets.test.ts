// The tests share one folder without a cluster, which the second one fills.
import assert from 'node:assert/strict';
import { after, afterEach, before, describe, test } from 'node:test';
import type { Browser, Page } from 'playwright-core';
import { Embedded } from './cluster';
import { launchChromium, loaded, newVisitor } from './visitor';

const MARKUP = '<img src=x onerror=alert(1)>';

describe('the pages of assets in Chromium', () => {
  const embedded = new Embedded();
  let browser: Browser;
  let page: Page;
  let problems: string[] = [];

  const shows = (text: string | RegExp) => page.locator('main').getByText(text).first().waitFor();
  const heading = (name: string) => page.getByRole('heading', { name, exact: true }).waitFor();
  const table = (name: string) => page.getByRole('table', { name, exact: true });

  /** The page has no markup from users, stays small, and fits a phone. */
  async function checkPage() {
    await loaded(page);
    assert.equal(await page.locator('main img').count(), 0);
    const elements = await page.locator('main *').count();
    assert.ok(elements < 3000, `The page has ${elements} elements.`);
    await page.setViewportSize({ width: 360, height: 740 });
    await page.waitForFunction(() => document.documentElement.scrollWidth <= 360);
    await page.setViewportSize({ width: 1280, height: 800 });
  }

  before(async () => {
    browser = await launchChromium();
    const link = await embedded.serve();
    ({ page, problems } = await newVisitor(browser, new URL(link).origin));
    await page.goto(link);
    await page.getByRole('button', { name: 'Log out' }).waitFor();
    problems.splice(0); // Requests before the login are refused.
  });

  afterEach(() => assert.deepEqual(problems.splice(0), []));

  after(async () => {
    await browser?.close();
    await embedded.remove();
  });

  test('an empty list says how to make an asset', async () => {
    await page.keyboard.type('gf');
    await shows('mobula assets record');
  });

  test('1,000 assets are paged and searched, and only some are drawn', async () => {
    embedded.run('browser/AssetWorkload.java');
    await shows('1–50 of 1,004');
    await checkPage();
    await page.getByRole('tab', { name: 'Lineage' }).click();
    await shows('150 of 1,004 assets are drawn');
    await checkPage();
    await page.keyboard.press('/');
    await page.keyboard.type('CLEAN');
    await page
      .getByRole('link', { name: /^part-/ })
      .first()
      .waitFor({ state: 'detached' });
    await page.getByRole('link', { name: /^clean/ }).press('Enter');
    await heading(`clean/${MARKUP}`);
  });

  test('a table shows its first rows and checks as text, and leads to its run and back', async () => {
    await page.reload();
    await table('First rows').getByRole('cell', { name: MARKUP }).waitFor();
    await table('Checks')
      .getByRole('row', { name: `${MARKUP} Warning` })
      .waitFor();
    await shows('The nearest 40 of 1,002 assets');
    await checkPage();
    await page.getByRole('link', { name: 'cleans-1' }).click();
    await page.getByRole('dialog', { name: 'clean' }).waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('tab', { name: 'Assets' }).click();
    await table('Assets').getByRole('link', { name: 'raw' }).click();
    await heading('raw');
  });

  test('a folder shows its branches, and a model its aliases and metrics', async () => {
    await page.getByRole('tab', { name: 'Branches' }).click();
    await table('Branches').getByRole('row', { name: 'trial' }).getByText(MARKUP).waitFor();
    await checkPage();
    await page.goto('/data/asset?name=delays');
    await table('Versions of the model').getByRole('row', { name: '1 champion 0.71' }).waitFor();
    await checkPage();
  });

  test('the keyboard finds the blocked one among 1,000 partitions', async () => {
    await page.goto('/data/asset?name=days&partition=2020-01-01');
    await heading('Partition 2020-01-01');
    await page.getByRole('toolbar', { name: 'Partitions' }).getByRole('button').first().press('ArrowRight');
    await shows('2020-01-10 to 2020-01-18: 1 blocked, 8 missing');
    await page.keyboard.press('Enter');
    await table('Partitions').getByText('2020-01-09').waitFor({ state: 'detached' });
    await table('Partitions').getByRole('row', { name: 'Blocked' }).press('Enter');
    await heading('Partition 2020-01-12');
    await table('Checks').getByRole('row', { name: 'unique Failed' }).waitFor();
    await checkPage();
  });
});
