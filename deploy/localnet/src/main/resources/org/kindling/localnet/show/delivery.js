  /* The file that one member sends to all others: its figures, verdicts, sentences and rings. */

  /**
   * @typedef {Object} Delivery
   * @property {number} bytes
   * @property {number} uplinkBytesPerSecond of the server and of each peer
   * @property {number} author the member that has added it
   * @property {number} seconds since the origin has it
   * @property {number} halfwaySeconds after which the origin is killed, or later if the server is late
   * @property {number} sentBytes by the origin, which is the server or the author's peer
   * @property {boolean} hasOrigin whether the origin runs
   * @property {{number: number, percent: number}[]} receivers
   * @property {number} [wholeAfter] seconds until all of them had it
   * @property {string} [failure] why it could not be added
   */

  const FILE_ACTIONS = ['file', 'kill-origin'], MIB = 1 << 20;

  /** @returns {boolean} whether the file is the topic: until another action, or the second restore */
  function isFileShown() {
    const past = pastEvents(), cause = past.at(past.at(-1)?.action === 'restore' ? -2 : -1);
    return FILE_ACTIONS.includes(cause?.action ?? '');
  }

  /** @returns {boolean} whether the origin of the last file is still to be killed */
  const isOriginDoomed = () => events.findLast(event => FILE_ACTIONS.includes(event.action))?.action === 'file';

  /**
   * @param {Delivery} file
   * @returns {{whole: number, all: number, percent: number, copies: string, sent: string}} percent: of the file at the
   *     average receiver; copies and sent: what has left the origin
   */
  function fileFigures(file) {
    const all = file.receivers.length, sum = file.receivers.reduce((total, one) => total + one.percent, 0);
    return {
      whole: file.receivers.filter(one => one.percent === 100).length,
      all,
      percent: Math.floor(sum / Math.max(1, all)),
      copies: (file.sentBytes / file.bytes).toFixed(1),
      sent: (file.sentBytes / MIB).toFixed(1) + ' MiB'
    };
  }

  /**
   * @param {Network} network
   * @returns {Verdict}
   */
  function fileVerdict({file}) {
    if (!file || file.failure) return {text: file ? 'Could not add the file' : '', tone: file ? 'bad' : ''};
    const {whole, all} = fileFigures(file);
    if (whole === all && file.wholeAfter !== undefined) {
      return {text: 'All ' + all + ' have it after ' + Math.round(file.wholeAfter) + ' s', tone: 'good'};
    }
    return {text: whole + ' of ' + all + ' have the file', tone: file.hasOrigin || whole ? '' : 'bad'};
  }

  /**
   * @param {Network} network
   * @returns {string} the end of a sentence; empty if there is nothing to explain
   */
  function fileTrouble({kind, file, overloaded}) {
    if (!file || file.failure) return file?.failure ?? '';
    const {whole, all} = fileFigures(file);
    if (file.hasOrigin) return overloaded && whole < all ? 'this machine is overloaded' : '';
    if (whole === all) return 'the origin is not needed any more';
    if (kind === 'server') return 'members cannot get the rest from each other';
    return whole ? 'members get the rest from each other' : 'pieces that never left the origin are lost';
  }

  /**
   * @param {Network[]} shown
   * @returns {string} what happens to the file
   */
  function fileSentence(shown) {
    const file = shown[0].file, parts = byCause(shown, fileTrouble);
    if (!file) return '';
    const uplink = 'Each uplink has ' + file.uplinkBytesPerSecond * 8 / 1e6 + ' Mbit/s.';
    const left = Math.ceil(file.halfwaySeconds - file.seconds);
    if (pastEvents().at(-1)?.action === 'file') {
      parts.push(uplink, 'The origin is killed ' + (left > 0 ? 'in ' + left + ' s, ' : '') + 'when a server is halfway.');
    }
    return parts.join(' ') || uplink;
  }

  /**
   * @param {Network} network
   * @returns {string[]} the cells of the report: members with the file, time until all had it, upload of the origin
   */
  function fileCells({file}) {
    if (!file || file.failure) return ['–', '–', '–'];
    const {whole, all, copies, sent} = fileFigures(file);
    const time = file.wholeAfter === undefined ? '–' : Math.round(file.wholeAfter) + ' s';
    return [whole + ' of ' + all, time, sent + ' (' + copies + ' copies)'];
  }

  /**
   * Draws a ring around each receiver, which closes as the file arrives.
   * @param {CanvasRenderingContext2D} pen
   * @param {Delivery} file
   * @param {(index: number) => [number, number]} spot the place of a member
   * @param {number} radius
   */
  function drawRings(pen, file, spot, radius) {
    pen.lineWidth = .3 * radius;
    for (const {number, percent} of file.receivers) {
      for (const [colour, part] of /** @type {const} */ ([['line', 1], ['fire', percent / 100]])) {
        pen.beginPath();
        pen.arc(...spot(number), radius, -Math.PI / 2, (2 * part - .5) * Math.PI);
        pen.strokeStyle = colours[colour];
        pen.stroke();
      }
    }
  }
