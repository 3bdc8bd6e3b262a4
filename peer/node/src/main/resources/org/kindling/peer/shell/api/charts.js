  /* Charts of the last hour. Each has a sentence as its text alternative. */
  const BARS = 60, SECOND = 1000, SHORT_SECONDS = 600, HOUR_SECONDS = 3600, CHART_HEIGHT = 100;
  const sum = numbers => numbers.reduce((total, number) => total + number, 0);
  /* Few numbers are exact, many are rounded: 7, 1234, 56.8k. */
  const compact = number => number < 10000 ? String(Math.round(number)) : new Intl.NumberFormat('en', {notation: 'compact', maximumSignificantDigits: 3}).format(number);

  /* Age of a sample in seconds, in whole steps: timers are a little late. */
  const ageOf = (sample, {samples, stepSeconds}) => Math.round((Date.parse(samples[samples.length - 1].time) - Date.parse(sample.time)) / SECOND / stepSeconds) * stepSeconds;

  /* Distributes amounts over bars of equal length, the last of which ends with the latest sample. */
  function bars(activity, seconds, amountOf) {
    const heights = Array(BARS).fill(0);
    activity.samples.forEach((sample, i) => {
      const bar = BARS - 1 - Math.floor(ageOf(sample, activity) / seconds);
      if (bar >= 0 && i > 0) heights[bar] += amountOf(sample, activity.samples[i - 1]);
    });
    return heights;
  }

  const barPath = (heights, highest) => heights.map((height, i) => height ? 'M' + (i + .1) + ' ' + CHART_HEIGHT + 'V' + (CHART_HEIGHT * (1 - Math.min(1, height / highest))) + 'h.8V' + CHART_HEIGHT + 'z' : '').join('');

  function linePath(activity, seconds, values, highest) {
    const points = values.map((value, i) => [BARS - ageOf(activity.samples[i], activity) / seconds, CHART_HEIGHT * (1 - .9 * value / highest)]).filter(([x]) => x >= 0);
    return 'M' + points.map(point => point.join(' ')).join('L');
  }

  function chart(id, path, highest, value, words) {
    const [line, area] = at(id + '-chart').querySelectorAll('path');
    line.setAttribute('d', path);
    if (area) area.setAttribute('d', path + 'V' + CHART_HEIGHT + 'H' + path.slice(1).split(' ')[0] + 'z');
    at(id + '-chart').querySelector('svg').setAttribute('aria-label', words);
    put(id + '-highest', compact(highest));
    put(id + '-value', compact(value));
  }

  /* Blocks received while the peer was catching up say nothing about the network, so they are left out. */
  function drawActivity(activity, present) {
    const {samples} = activity, isLong = ageOf(samples[0], activity) > SHORT_SECONDS;
    const seconds = (isLong ? HOUR_SECONDS : SHORT_SECONDS) / BARS, span = isLong ? 'hour' : '10 minutes', unit = isLong ? 'a minute' : '10 seconds';
    const followed = count => (sample, previous) => sample.caughtUp && previous.caughtUp ? Math.max(0, count(sample, previous)) : 0;
    for (const [id, name, count] of [['new-blocks', 'New blocks', (sample, previous) => sample.height - previous.height], ['included', 'Transactions in new blocks', sample => sample.transactions || 0]]) {
      const heights = bars(activity, seconds, followed(count)), highest = Math.max(...heights), total = sum(heights);
      chart(id, barPath(heights, highest || 1), highest, total, name + ' in the last ' + span + ': ' + compact(total) + ', at most ' + compact(highest) + ' in ' + unit + '.');
    }
    for (const [id, name, valueOf] of [['linked', 'Links', sample => sample.links], ['pending', 'Waiting transactions', sample => sample.waiting]]) {
      const now = valueOf(present), values = samples.map(valueOf), highest = Math.max(now, ...values);
      chart(id, linePath(activity, seconds, values, highest || 1), highest, now, name + ' in the last ' + span + ': now ' + compact(now) + ', at least ' + compact(Math.min(now, ...values)) + ', at most ' + compact(highest) + '.');
    }
    put('charts-title', 'Last ' + span);
    for (const start of document.querySelectorAll('.chart .start')) start.textContent = isLong ? '1 h ago' : '10 min ago';
  }

  /* The samples are read once in each step; the figures of now come with each refresh. */
  let activity, readAt = 0;
  async function showActivity(status) {
    if (!activity?.samples.length || Date.now() - readAt >= activity.stepSeconds * SECOND) {
      activity = await get('/v1/activity');
      readAt = Date.now();
    }
    if (activity.samples.length) drawActivity(activity, {links: status.links, waiting: status.waiting});
  }
