// Topics and their latest posts. A post is input of a member: it is only ever the text of a cell, and never a link.
/** @typedef {{name: string, count: number}} ListedTopic */
/** @typedef {{number: number, time: string, sender: string, transaction: string, text: string}} ListedPost */

const TOPICS_SHOWN = 8;
const POSTS_SHOWN = 20;
const LATEST_CHARACTERS = 100;

/** The list on the page, whose posts are not read again while it stays the same. */
let shownTopics = '';

/** @type {(topic: ListedTopic) => Cell[]} */
const topicCells = ({name, count}) => [[name, 'long', '#topic/' + name], [count, 'short n']];

/**
 * Newest first, without those that readers skip.
 * @type {(name: string, after: number, last: number) => Promise<ListedPost[]>}
 */
async function postsBetween(name, after, last) {
  if (after >= last) return [];
  /** @type {{posts: (ListedPost & {repeats?: string})[]}} */
  const {posts} = await get('/v1/topics/' + encodeURIComponent(name) + `/posts?after=${after}&count=${last - after}`);
  const later = posts.length ? await postsBetween(name, after + posts.length, last) : [];
  return [...later, ...posts.filter(post => !post.repeats).reverse()];
}

/** @type {(topic: ListedTopic) => Promise<Cell[]>} */
async function withLatestPost(topic) {
  const [post] = await postsBetween(topic.name, topic.count - 1, topic.count);
  const text = post ? shortened(post.text, LATEST_CHARACTERS) : '';
  return [...topicCells(topic), [post ? named(post.sender) : '', 'long'], plain(isolated(text))];
}

/** @param {{finality: {state: string}, index?: {complete: boolean}}} status */
async function showTopics(status) {
  if (status.finality.state === 'off' || status.index?.complete === false) return;
  try {
    const topics = (await get('/v1/topics')).topics.slice(0, TOPICS_SHOWN);
    if (topics.length && JSON.stringify(topics) !== shownTopics) {
      await loadWords();
      fill('topic-rows', await Promise.all(topics.map(withLatestPost)), '');
      shownTopics = JSON.stringify(topics);
    }
    at('topics-section').hidden = !topics.length;
  } catch (error) {
    // A peer refuses while it lacks its index or its history, of which the page warns elsewhere.
    if (!Object(error).status) throw error;
    at('topics-section').hidden = true;
  }
}

VIEWS.topics = async after => {
  const {topics, next} = await get('/v1/topics' + (after ? '?after=' + encodeURIComponent(after) : ''));
  return {
    title: 'Topics',
    facts: [],
    heads: ['Topic', 'Posts'],
    items: topics.map(topicCells),
    otherwise: 'No topics yet.',
    more: next && '#topics/' + next,
    moreLabel: 'Next'
  };
};

VIEWS.topic = async (name, until) => {
  const [{count}] = await Promise.all([get('/v1/topics/' + encodeURIComponent(name)), loadWords()]);
  const last = Math.min(count, Number(until) || count);
  const after = Math.max(0, last - POSTS_SHOWN);
  return {
    title: `Topic ${name}, ${counted(count, 'final post')}`,
    facts: [],
    heads: ['Number', 'Time', 'From', 'Text'],
    items: (await postsBetween(name, after, last)).map(post => [
      [post.number, 'short n', '#transaction/' + post.transaction],
      [when(post.time), 'short'],
      [named(post.sender), 'short', '#account/' + post.sender],
      plain(isolated(shortened(post.text)))
    ]),
    otherwise: 'No posts yet.',
    more: after && `#topic/${name}/${after}`
  };
};
