// Measures payments per second: node bench.js LINK ADDRESS [CALLERS], with the words of a wallet in WORDS.
import {Client, keyOfWords} from 'kindling-client';

const ROUND_MILLIS = 3_000;
const ROUNDS = 5;

const {argv, env, stdout} = globalThis.process;
const [link, address, callers = 32] = argv.slice(2);
const client = await Client.connect(link, {key: await keyOfWords(env.WORDS)});

async function round() {
  const start = Date.now();
  let count = 0;
  const caller = async () => {
    for (; Date.now() - start < ROUND_MILLIS; count++) await client.pay(address, 1);
  };
  await Promise.all(Array.from({length: Number(callers)}, caller));
  return Math.round((1_000 * count) / (Date.now() - start));
}

// The first round uses up what the listener lets a client save.
await round();
const rates = [];
while (rates.length < ROUNDS) rates.push(await round());
stdout.write(`payments a second: ${rates.sort((a, b) => a - b).join(', ')}\n`);
