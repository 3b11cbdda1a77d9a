import assert from 'node:assert/strict';
import { test } from 'node:test';
import { conditionsFor, scaled, selectedTrials, tickText } from '../src/pages/sweeps/axes';

const rate = scaled({ column: 'config.rate', name: 'rate', log: true, values: [0.0001, 0.01, 1, null] });
const optimizer = scaled({
  column: 'config.optimizer',
  name: 'optimizer',
  log: false,
  categories: ['a:b', 'adam', 'sgd'],
  values: [0, 1, 2, 1],
});

void test('a brush on a logarithmic axis selects a range, which stays open at an end', () => {
  assert.deepEqual(conditionsFor(rate, 0.75, 0.25), ['config.rate:0.001..0.1']);
  assert.deepEqual(conditionsFor(rate, 0.75, 1.04), ['config.rate:0.1..']);
});

void test('a brush on categories names each one', () => {
  assert.deepEqual(conditionsFor(optimizer, -0.02, 0.6), ['config.optimizer=a:b', 'config.optimizer=adam']);
});

void test('a trial must be selected on every brushed axis, and needs a value there', () => {
  const where = ['config.rate:0.001..', 'config.optimizer=a:b', 'config.optimizer=adam'];
  assert.deepEqual(selectedTrials([rate, optimizer], where), [false, true, false, false]);
  assert.deepEqual(selectedTrials([rate, optimizer], []), [true, true, true, true]);
});

void test('an axis with one value has it in the middle', () => {
  assert.equal(scaled({ column: 'value', name: 'loss', log: false, values: [3, 3] }).positionOf(3), 0.5);
});

void test('ticks have the digits that tell them apart', () => {
  const texts = (...values: number[]) => {
    const axis = scaled({ column: 'value', name: 'accuracy', log: false, values });
    return axis.ticks.map((tick) => tickText(axis, tick));
  };
  assert.deepEqual(texts(0.12345, 0.52345), ['0.123', '0.223', '0.323', '0.423', '0.523']);
  assert.deepEqual(texts(0.99901, 0.99905), ['0.99901', '0.99902', '0.99903', '0.99904', '0.99905']);
  assert.deepEqual(texts(512, 1024), ['512', '1,024']);
});

void test('a parameter without a declared scale is logarithmic if most of its values would crowd at one end', () => {
  const isLog = (values: number[]) => scaled({ column: 'config.rate', name: 'rate', log: false, values }).log;
  assert.equal(isLog([0.00002, 0.0004, 0.003, 0.05, 0.9]), true);
  assert.equal(isLog([0.0002, 0.2, 0.4, 0.7, 0.9]), false);
});
