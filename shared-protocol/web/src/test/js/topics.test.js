// Topics at peers that die, lie and lose what they were given.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {addressOf, addressText, fromHex, hex} from 'kindling-client';
import {TEXT_BYTES_MAX, Topic} from 'kindling-client/topics';
import {tagged} from '../../main/resources/org/kindling/web/kindling/bytes.js';
import * as format from '../../main/resources/org/kindling/web/kindling/posts.js';
import {key, textOf} from '../support/ledger.js';
import {Network, URLS, refusal, withTimers} from '../support/network.js';

const PAGE_POSTS = 3;
const TEXTS = ['a', 'b', 'c', 'd', 'e'];

const split = (start, end) => start + 2 ** Math.ceil(Math.log2(end - start) - 1);
const rootOf = (leaves, start, end, at = split(start, end)) =>
  end - start === 1
    ? tagged('history-node', [0], leaves[start])
    : tagged('history-node', [1], rootOf(leaves, start, at), rootOf(leaves, at, end));

function pathOf(leaves, from, until, start = 0, end = leaves.length) {
  if (end <= from || start >= until) return [hex(rootOf(leaves, start, end))];
  if (end - start === 1) return [];
  const at = split(start, end);
  return [...pathOf(leaves, from, until, start, at), ...pathOf(leaves, from, until, at, end)];
}

/** Adds the routes of topics. */
class TopicNetwork extends Network {
  /** Changes a page. */
  lie = () => undefined;
  #topics = {boats: {posts: [], leaves: []}, _topics: {posts: [], leaves: []}};

  constructor(context, version = 4) {
    super(context);
    this.ledger.version = version;
    const {fetch} = globalThis;
    globalThis.fetch = (url, options) => (url.includes('/v1/topics/') ? this.#page(new URL(url)) : fetch(url, options));
  }

  /** Makes a batch final. Each text is its own id. */
  add(texts, name = 'boats') {
    const {posts, leaves} = this.#topics[name];
    const {inscription} = format.encodeBatch(name, texts.map(text => format.encodePost({text, id: text})));
    const [sender, timeMillis] = [key(1).publicKey, Date.now()];
    this.ledger.append({network: this.ledger.charter.network, sender, nonce: this.ledger.nonceOf(sender), inscription});
    texts.forEach((text, index) => {
      const post = {transaction: this.ledger.final.at(-1).id, time: new Date(timeMillis), index, text, id: text};
      posts.push({...post, number: posts.length + 1, sender: textOf(key(1))});
      if (this.ledger.version >= 4) leaves.push(format.leafOf(addressOf(sender), {...post, timeMillis}));
    });
    if (leaves.length) {
      const root = hex(rootOf(leaves, 0, leaves.length));
      const words = [leaves.length, ...root.match(/.{1,12}/g).map(digits => parseInt(digits, 16) + 1)];
      format.headEntries(name).forEach((entry, i) => this.ledger.entries.set(hex(entry), words[i]));
    }
    this.produce();
  }

  async #page(url) {
    if (this.faultOf(url) === 'down') throw new TypeError('fetch failed');
    if (!url.pathname.endsWith('/posts')) return Response.json({});
    const {posts: all, leaves} = this.#topics[url.pathname.split('/')[3]];
    const [after, count, size] = ['after', 'count', 'size'].map(name => Number(url.searchParams.get(name)));
    const earlier = all.length - leaves.length;
    const posts = all.slice(after, after < earlier ? earlier : earlier + size).slice(0, Math.min(count, PAGE_POSTS));
    const from = after - earlier;
    const path = from >= 0 && posts.length ? pathOf(leaves.slice(0, size), from, from + posts.length) : [];
    const page = structuredClone({earlier, earlierIn: all[0]?.transaction, posts, path});
    const replaced = this.lie(page, url);
    return replaced instanceof Response ? replaced : Response.json(page);
  }

  forget() {
    this.#topics.boats = {posts: [], leaves: []};
  }

  topic(options) {
    return new Topic(this.client(key(1)), 'boats', options);
  }

  /** The texts of each final transaction. */
  batches() {
    return this.ledger.final.map(({body}) =>
      format.decodeBatch('boats', body.inscription ?? new Uint8Array()).map(post => post.text)
    );
  }
}

async function textsOf(posts, texts = []) {
  for await (const {text} of posts) texts.push(text);
  return texts;
}

const renumbered = change => page => {
  const first = page.posts[0].number;
  change(page.posts);
  page.posts = page.posts.map((post, i) => ({...post, number: first + i}));
};
const changed = fields => page => Object.assign(page.posts[0], fields);
const LIES = {
  'reorders': renumbered(posts => posts.reverse()),
  'repeats a post': renumbered(posts => (posts[1] = posts[0])),
  'invents a post': renumbered(posts => posts.push({...posts[0], index: 7, text: 'x'})),
  'changes a text': changed({text: 'x'}),
  'changes a sender': changed({sender: addressText('kd', new Uint8Array(20))}),
  'writes a sender in capitals': changed({sender: textOf(key(1)).toUpperCase()}),
  'changes a time': changed({time: new Date(0)}),
  'changes an id': changed({id: undefined}),
  'changes a number': changed({number: 9}),
  'ends early': page => (page.posts = []),
  'answers nonsense': page => (page.posts = [null])
};
const LIES_ABOUT_COUNTED = {
  ...LIES,
  'withholds the first post': renumbered(posts => posts.shift()),
  'withholds a later post': renumbered(posts => posts.splice(1, 1)),
  'calls a post a repetition': page => (page.posts[0].repeats = page.posts[0].transaction),
  'calls the posts earlier ones': page => (page.earlier = 5)
};

for (const [version, lies] of [[3, LIES], [4, LIES_ABOUT_COUNTED]]) {
  test(`under version ${version}, no lie reaches the reader, and an honest peer is found`, async context => {
    const network = new TopicNetwork(context, version);
    network.add(TEXTS);
    const topic = network.topic();

    for (const [name, lie] of Object.entries(lies)) {
      const seen = [];
      network.lie = lie;
      await assert.rejects(textsOf(topic.read(), seen), {code: 'forged'}, name);
      assert.deepEqual(seen, [], name);
    }
    network.lie = (page, url) => url.origin !== URLS[2] && LIES.reorders(page);
    assert.deepEqual(await textsOf(topic.read()), TEXTS);
  });
}

test('reading continues from any number, across an upgrade, without a repeated id', async context => {
  const network = new TopicNetwork(context, 3);
  network.add(TEXTS.slice(0, 2));
  network.ledger.version = 4;
  network.add([...TEXTS.slice(2), 'a']);
  network.lie = ({posts, earlierIn}) => posts.forEach(post => post.number === 6 && (post.repeats = earlierIn));
  const topic = network.topic();

  for (let after = 0; after < 8; after++) assert.deepEqual(await textsOf(topic.read({after})), TEXTS.slice(after));
  assert.equal(await topic.count(), 6);
});

test('private debts hide no topic that the directory lists', async context => {
  const network = new TopicNetwork(context);
  network.faultOf = url => (url.searchParams.get('topic') === 'boats' ? 'private' : undefined);

  network.add(['oars'], '_topics');
  assert.equal(await network.topic().count(), 0);
  network.add(['boats'], '_topics');
  await assert.rejects(network.topic().count(), {code: 'forged'});
});

test('following outlasts the loss of all peers, and ends on its signal', async context => {
  const network = new TopicNetwork(context);
  const [stop, seen] = [new AbortController(), []];
  let failures = 0;
  network.add(TEXTS);
  network.faultOf = () => (seen.length === PAGE_POSTS && failures++ < 9 ? 'down' : undefined);

  await withTimers(context, textsOf(network.topic().follow({signal: stop.signal}), seen), () => {
    if (seen.length === 5 && network.ledger.final.length === 1) network.add(['f']);
    if (seen.length === 6) stop.abort();
  });

  assert.deepEqual(seen, [...TEXTS, 'f']);
  await assert.rejects(textsOf(network.topic().read({signal: stop.signal})), {code: 'aborted'});
});

test('following fails if numbers are used anew', async context => {
  const network = new TopicNetwork(context);
  network.add(['lost']);
  const posts = network.topic().follow();
  await posts.next();
  network.forget();
  network.add(TEXTS);
  await assert.rejects(withTimers(context, posts.next()), {code: 'forged', message: /Post 1 has changed/});
});

test('posts share batches and keep their order, although one is lost and then loses its nonce', async context => {
  const network = new TopicNetwork(context);
  const [topic, texts] = [network.topic(), Array.from({length: 300}, (_, i) => String(i))];
  const fates = [
    () => network.pass(3_000),
    body => network.ledger.append({...body, inscription: Uint8Array.of(1)})
  ];

  const ids = await withTimers(context, Promise.all(texts.map(text => topic.post(text))), () => {
    if (network.waiting.size) (fates.shift() ?? (() => network.includeAll()))(...network.waiting.values());
    network.waiting.clear();
  });

  assert.deepEqual(network.batches(), [[], texts.slice(0, 256), texts.slice(256)]);
  assert.deepEqual([...new Set(ids)], network.ledger.final.slice(1).map(({id}) => id));
});

test('a used-up quota fails its batch and the posts behind it', async context => {
  const network = new TopicNetwork(context);
  const topic = network.topic();
  network.faultOfBody = () => 'quota-used-up';

  const results = await Promise.allSettled([1, 2, 3].map(() => topic.post('x'.repeat(TEXT_BYTES_MAX))));

  const failures = results.map(({reason}) => `${reason.code} ${reason.outcome}`);
  assert.deepEqual(failures, [...Array(2).fill('quota-used-up unknown'), 'not-next not-made']);
  network.faultOfBody = () => undefined;
  await assert.rejects(topic.post('a'), {code: 'not-next', outcome: 'not-made', message: /new Topic/});
  await withTimers(context, network.topic().post('b'), () => network.includeAll());
  assert.deepEqual(network.batches(), [['b']]);
});

test('a bad post leaves no hole', async context => {
  const network = new TopicNetwork(context);
  const topic = network.topic();

  const posts = Promise.allSettled(['a', undefined, 'c'].map(text => topic.post(text)));
  const results = await withTimers(context, posts, () => network.includeAll());

  assert.deepEqual(results.map(({reason}) => reason?.code), [undefined, 'bad-post', 'not-next']);
  assert.deepEqual(network.batches(), [['a']]);
});

test('a cancelled post is not signed again, and a late one stays unknown', async context => {
  const network = new TopicNetwork(context);
  const cancel = () => {
    const [[id, body] = []] = network.waiting;
    if (body) network.ledger.append({...body, inscription: undefined, notarisation: fromHex(id)});
    network.waiting.clear();
  };

  await assert.rejects(withTimers(context, network.topic().post('a'), cancel), {code: 'transaction-failed'});
  const late = network.topic({timeoutMillis: 0}).post('b');
  await assert.rejects(withTimers(context, late), {code: 'not-yet', outcome: 'unknown'});
});

test('bad input and old peers are named', async context => {
  const network = new TopicNetwork(context);
  const topic = network.topic();
  network.lie = () => refusal('unknown-path', 404);

  for (const name of ['', 'Boats', '_topics', 'a/b', undefined]) {
    assert.throws(() => new Topic(network.client(), name), {code: 'bad-topic'});
  }
  for (const content of [undefined, '\ud800', 'ä'.repeat(TEXT_BYTES_MAX / 2 + 1)]) {
    await assert.rejects(topic.post(content), {code: 'bad-post', outcome: 'not-made'});
  }
  await assert.rejects(topic.post('a', {id: ''}), {code: 'bad-id'});
  await assert.rejects(textsOf(topic.read({after: '1'})), {code: 'bad-number'});
  await assert.rejects(textsOf(topic.follow()), {code: 'no-topics'});
});
