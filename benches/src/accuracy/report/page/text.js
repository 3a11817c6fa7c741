// Writes the blocks of the report's text. They enter the page only through `textContent`.

function element(parent, name, properties = {}) {
  return parent.appendChild(Object.assign(document.createElement(name), properties))
}

// Writes a sentence in which `this` is code.
function writeSentence(parent, sentence) {
  parent.replaceChildren()
  sentence.split('`').forEach((part, index) => {
    element(parent, index % 2 ? 'code' : 'span', { textContent: part })
  })
}

const WRITERS = {
  heading: (parent, textContent) => element(parent, 'h2', { textContent }),
  lead: (parent, words) => writeSentence(element(element(parent, 'p'), 'strong'), words),
  paragraph: (parent, words) => writeSentence(element(parent, 'p'), words),
  code: (parent, textContent) => element(parent, 'pre', { textContent }),
  list(parent, items) {
    const list = element(parent, 'ul')
    for (const item of items) writeSentence(element(list, 'li'), item)
  },
  notes(parent, notes) {
    for (const textContent of notes) element(parent, 'p', { className: 'hint', textContent })
  },
  table(parent, [names, ...rows], marked) {
    const table = element(parent, 'table')
    const head = element(element(table, 'thead'), 'tr')
    for (const textContent of names) element(head, 'th', { textContent })
    const body = element(table, 'tbody')
    for (const cells of rows) {
      const row = element(body, 'tr')
      for (const textContent of cells) element(row, 'td', { textContent })
    }
    if (marked) table.rows[marked].className = 'marked'
  },
}

function writeBlocks(parent, blocks) {
  parent.replaceChildren()
  for (const [kind, ...content] of blocks) WRITERS[kind](parent, ...content)
}
