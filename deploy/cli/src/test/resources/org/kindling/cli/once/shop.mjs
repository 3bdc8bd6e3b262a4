// A shop of the checker, as the manual of e06d6fb has it. Prints what it has booked, up to the last reference.
import fs from 'node:fs';
import {setTimeout as pause} from 'node:timers/promises';

const [library, link, address, height, lastReference] = process.argv.slice(2);
const {Client, KindlingError} = await import(library);
const book = fs.existsSync('book.json') ? JSON.parse(fs.readFileSync('book.json', 'utf8')) : {after: height, sum: 0};

while (!book.isClosed) {
  try {
    const client = await Client.connect(link);
    for await (const {cursor, body} of client.watch({addresses: [address], kinds: ['payment'], after: book.after})) {
      for (const {to, amount} of body.transfer?.payments ?? []) {
        if (client.addressText(to) === address) book.sum += amount;
      }
      Object.assign(book, {after: cursor, isClosed: body.transfer?.reference === lastReference});
      fs.writeFileSync('book.draft', JSON.stringify(book));
      fs.renameSync('book.draft', 'book.json');
      if (book.isClosed) break;
    }
  } catch (error) {
    if (!(error instanceof KindlingError)) throw error;
    await pause(300);
  }
}
console.log(String(book.sum));
process.exit();
