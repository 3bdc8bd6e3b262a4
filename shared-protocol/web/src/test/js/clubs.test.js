// The proofs that the lab's search of small clubs has recorded, with the verdicts of the Java verifier.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {KindlingError, fromBase64, hex, parseLink, verifyProof} from 'kindling-client';
import {blockId} from '../../main/resources/org/kindling/web/kindling/validators.js';

const {cases} = JSON.parse(readFileSync(new URL('../resources/club-proofs.json', import.meta.url), 'utf8'));

test('the recorded cases have both verdicts', () => {
  const verdicts = cases.flatMap(each => each.proofs.map(proof => proof.verdict));
  assert.deepEqual(new Set(verdicts), new Set(['accepted', 'refused']));
});

for (const {name, link, proofs} of cases) {
  test(`a wallet accepts what is final and nothing else: ${name}`, async () => {
    const {fingerprint, electorate, slot} = parseLink(link);
    let saved = JSON.stringify({trust: electorate && {electorate: hex(electorate), slot}});
    for (const [index, {proof, verdict, block}] of proofs.entries()) {
      const result = verifyProof(fromBase64(proof), hex(fingerprint), JSON.parse(saved));
      if (verdict === 'refused') {
        await assert.rejects(result, KindlingError, `proof ${index}`);
      } else {
        const {header, trust} = await result;
        assert.equal(hex(blockId(header)), block, `proof ${index}`);
        saved = JSON.stringify({trust});
      }
    }
  });
}
