// This package has everything that an earlier release exported (docs/compatibility.md).
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import * as client from 'kindling-client';

/**
 * @param {Record<string, any>} module
 * @returns {string[]} each export with its type, and the members of classes and tables
 */
function surface(module) {
  const own = (/** @type {object} */ value) =>
    Object.getOwnPropertyNames(value).filter(name => !['length', 'name', 'prototype', 'constructor'].includes(name));
  return Object.entries(module).flatMap(([name, value]) => [
    `${name}: ${typeof value}`,
    ...(Object(value) === value ? own(value).map(member => `${name}.${member}`) : []),
    ...own(value.prototype ?? {}).map(member => `${name}#${member}`)
  ]);
}

const RELEASES = JSON.parse(readFileSync(new URL('../resources/released-exports.json', import.meta.url), 'utf8'));

for (const [release, promised] of Object.entries(RELEASES)) {
  test(`no export of ${release} is gone`, () => {
    const present = surface(client);

    assert.deepEqual(promised.filter(name => !present.includes(name)), []);
  });
}
