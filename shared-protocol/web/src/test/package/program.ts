// A program that uses the packed package; .ci/package compiles, bundles and runs it.
import {Client, Key, KindlingError, Outbox, hex, keyOfWords, newWords, parseAmount, signedAsync} from 'kindling-client';
import {decode, encode, files} from 'kindling-client';
import {Exit, foreignRecipient, listPartners, payPartner} from 'kindling-client/partners';
import {browserStore} from 'kindling-client/stores';
import {ChequeBook, parseCheque} from 'kindling-client/tabs';
import {Till, type TillTab} from 'kindling-client/till';
import {Topic, type Post} from 'kindling-client/topics';
import type {Entry, Message, ProvenFile, ProvenTransaction, Saved, Store, Unit} from 'kindling-client';

/** Only compiled. */
export async function shop(saved: Saved, key: Key, store: Store, body: Message): Promise<Entry[]> {
  const client = new Client(saved, {key});
  const outbox = new Outbox(client, key, store);
  await outbox.add(body, key.publicKey, 'ticket');
  await outbox.add(body, {id: (await client.payOnce('refund-17', 'address', 1)).id});
  await outbox.flush((final: ProvenTransaction) => final.cursor.length);
  await client.submit(await signedAsync({body}, key));
  for await (const {id} of client.watch({after: '0', signal: new AbortController().signal})) id satisfies string;
  // As in earlier releases, a message has any field.
  decode(String('Charter'), encode('Charter', client.charter)).rules.voting.slotMillis satisfies number;
  client.charter.rules.voting.slotMillis satisfies number;
  await client.submit(body);
  const file: ProvenFile = await files.add(client, new Blob(['text']), {name: 'a.txt', copies: 1});
  (await files.get(client, file.id)) satisfies Uint8Array;
  // @ts-expect-error An amount is a number.
  await client.pay('address', '25.50');
  return store.read();
}

/** Only compiled. */
export async function bar(client: Client, key: Key): Promise<TillTab[]> {
  const [book, till] = [new ChequeBook(client, key, browserStore('book')), new Till(client, browserStore('till'))];
  const [{id, left}] = await book.refresh();
  const cheque: string = await book.pay(id, left);
  (await till.accept(cheque, parseCheque(cheque).amount)).unseen satisfies number;
  const anna = await foreignRecipient(client, await listPartners(client), 'Anna@chess');
  if (anna) await client.send(await payPartner(client, anna, 100, {reference: 'Board'}));
  await new Exit(client, key, browserStore('exit')).flush();
  return till.sync({all: true});
}

/** Only compiled. */
export async function boats(client: Client, signal: AbortSignal): Promise<Post | undefined> {
  const topic = new Topic(client, 'boats');
  (await topic.post({take: 'Swan'}, {id: 'booking-17'})) satisfies string;
  // @ts-expect-error A post has a number, not a cursor.
  topic.read({after: '0'});
  for await (const post of topic.follow({after: (await topic.count()) - 1, signal})) return post;
}

async function main() {
  const unit: Unit = {symbol: 'EUR', decimals: 2};
  const key = await keyOfWords(await newWords(new Uint8Array(32)));
  const refusal = await Client.connect('no link').catch(error => error instanceof KindlingError && error.code);
  console.log(parseAmount(unit, '€25'), refusal, hex(await key.signAsync(new Key().publicKey.fill(0))));
}

main();
