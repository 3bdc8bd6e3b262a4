  const PATIENCE_MILLIS = 5000;
  const at = id => document.getElementById(id);
  const put = (id, text) => { if (at(id).textContent !== String(text)) at(id).textContent = text; };
  const clock = time => new Date(time).toLocaleTimeString([], {hourCycle: 'h23', hour: '2-digit', minute: '2-digit', second: '2-digit'});
  const counted = (number, noun) => number + ' ' + noun + (Number(number) === 1 ? '' : 's');

  async function get(path) {
    const answer = await fetch(path, {signal: AbortSignal.timeout(PATIENCE_MILLIS)});
    const content = await answer.json();
    if (!answer.ok) throw Object.assign(new Error(content.detail), {status: answer.status});
    return content;
  }

  /* Makes the children of a parent these, in this order, and does not touch those that are in place already. */
  function arrange(parent, children) {
    for (const old of [...parent.children]) if (!children.includes(old)) old.remove();
    children.forEach((child, i) => { if (parent.children[i] !== child) parent.insertBefore(child, parent.children[i]); });
  }

  function cell([text, style, href], name) {
    const td = document.createElement('td');
    td.role = 'cell';
    td.className = style || '';
    if (name !== undefined) td.dataset.name = name;
    const inner = href ? td.appendChild(document.createElement('a')) : td;
    if (href) inner.href = href;
    inner.textContent = text;
    return td;
  }

  /* A cell is [text, classes, link], and the first one identifies its row. Unchanged cells are not replaced, so that
     their text stays selected and a click on them is not lost. */
  function fill(id, rows, otherwise) {
    const body = at(id), unused = [...body.rows];
    const names = [...body.parentElement.querySelectorAll('th')].map(th => th.textContent);
    const row = (cells, names) => {
      const contents = cells.map((one, column) => JSON.stringify([one, names[column]]));
      const found = unused.findIndex(old => old.cells[0]?.content === contents[0]);
      const tr = found < 0 ? document.createElement('tr') : unused.splice(found, 1)[0];
      tr.role = 'row';
      arrange(tr, contents.map((content, column) => tr.cells[column]?.content === content ? tr.cells[column] : Object.assign(cell(cells[column], names[column]), {content})));
      return tr;
    };
    /* A link that has the focus keeps it if its row moves or is replaced. */
    const focused = body.contains(document.activeElement) ? document.activeElement.href : '';
    arrange(body, rows.length ? rows.map(cells => row(cells, names)) : [row([[otherwise, 'faint']], [])]);
    if (!rows.length) body.rows[0].cells[0].colSpan = names.length;
    if (focused && !body.contains(document.activeElement)) ([...body.querySelectorAll('a')].find(link => link.href === focused) || body.querySelector('a'))?.focus();
  }
