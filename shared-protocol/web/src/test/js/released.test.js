// This package has everything that an earlier release exported (docs/compatibility.md).
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';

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

// A key is a release, followed by the subpath of the package if it has one.
for (const [entry, promised] of Object.entries(RELEASES)) {
  test(`no export of ${entry} is gone`, async () => {
    const present = surface(await import(entry.replace(/^\w+/, 'kindling-client')));

    assert.deepEqual(promised.filter(name => !present.includes(name)), []);
  });
}
