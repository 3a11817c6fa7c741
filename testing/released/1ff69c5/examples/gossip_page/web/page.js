// Draws the pictures that the server sends (`Picture` in `src/picture.rs`). Names and metadata come from other nodes: they become text,
// never markup, and what cannot be seen in them is escaped.

const WINDOWS = [60, 120, 300, 600] // seconds on the time line: as many as the node has seen
const PATIENCE = 5 // seconds for which a picture may be late before the last one is old

const $ = id => document.getElementById(id)
const HIDDEN = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Co}\p{Cn}]/gu
const visible = text => String(text).replace(HIDDEN, c => `\\u{${c.codePointAt(0).toString(16)}}`)

/** A long name, with both its ends: those of pods differ in the last letters. */
function short(name) {
  const letters = [...visible(name)]
  return letters.length > 18 ? [...letters.slice(0, 7), '…', ...letters.slice(-9)].join('') : name
}

/** Makes an element. Attributes that are null or false are left out; `style` is an object. */
export function el(tag, attributes = {}, ...children) {
  const element = document.createElement(tag)
  for (const [name, value] of Object.entries(attributes)) {
    if (name === 'style') Object.assign(element.style, value)
    else if (value != null && value !== false) element.setAttribute(name, value === true ? '' : visible(value))
  }
  element.append(...children.flat(Infinity).filter(child => child != null && child !== false)
    .map(child => child instanceof Node ? child : visible(child)))
  return element
}

/** Makes `old` like `fresh`, and touches only what differs: focus, selection and scrolling stay as they are. */
function become(old, fresh) {
  if (old.nodeType === Node.TEXT_NODE && fresh.nodeType === Node.TEXT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data
    return
  }
  if (old.nodeName !== fresh.nodeName) return old.replaceWith(fresh)
  for (const { name } of [...old.attributes]) if (name !== 'style' && !fresh.hasAttribute(name)) old.removeAttribute(name)
  for (const { name, value } of fresh.attributes) {
    if (name !== 'style' && old.getAttribute(name) !== value) old.setAttribute(name, value)
  }
  if (old.style.cssText !== fresh.style.cssText) old.style.cssText = fresh.style.cssText
  const [before, after] = [[...old.childNodes], [...fresh.childNodes]]
  after.forEach((child, at) => at < before.length ? become(before[at], child) : old.append(child))
  before.slice(after.length).forEach(child => child.remove())
}
const fill = (id, ...children) => become($(id).lastElementChild, el('div', {}, ...children))

// Words.

/** Words and names in turn: names stand out, so that none can pass for words. */
const phrase = pieces => pieces.map((piece, at) => at % 2 ? el('b', {}, piece) : piece)
const capital = text => text.charAt(0).toUpperCase() + text.slice(1)
const ago = seconds => seconds < 90 ? `${Math.max(0, Math.round(seconds))} s ago` : `${Math.round(seconds / 60)} min ago`
const span = seconds => seconds < 60 ? `${seconds} s` : `${seconds / 60} min`
const time = (seconds, unit = 's') => seconds < 0.995 && unit === 's' ? time(seconds * 1e3, 'ms') : `${+seconds.toPrecision(2)} ${unit}`
const words = text => text.replaceAll('_', ' ')
const STATES = {
  alive: ['ok', '✓'], heard: ['ok', '✓'], undecided: ['unsure', '?'], pausing: ['unsure', '‖'],
  suspected: ['bad', '!'], suspended: ['bad', '‼'], dead: ['gone', '✕'], left: ['gone', '→'],
  well: ['ok', '✓'], silent: ['bad', '!'], disk_lost: ['bad', '!'], disk_failed: ['bad', '!'],
}
function tag(state, text = words(state)) {
  const [kind, sign] = STATES[state] ?? ['unsure', '?']
  return el('span', { class: `tag ${kind}` }, el('span', { 'aria-hidden': 'true' }, sign), ` ${text}`)
}

/** The moment from which the node counts, on the clock of this browser. */
let zero = 0
const clock = at => new Date(zero + at * 1e3).toTimeString().slice(0, 8)

// Parts of the page.

const MOODS = { well: '✓', uneasy: '!', bad: '✕' }
function headline({ summary, cluster, node, now, view }) {
  const say = aged => summary.sentences.map(({ text, at }) => {
    const [first, ...rest] = text
    return [phrase([capital(first), ...rest]), aged && at != null && ` ${ago(now - at)}`, '. ']
  })
  become($('headline'), el('h1', { id: 'headline' }, say(true)))
  const spoken = el('p', { id: 'spoken', class: 'unseen', role: 'status' }, say(false))
  if (spoken.textContent !== $('spoken').textContent) become($('spoken'), spoken)
  $('sign').textContent = MOODS[summary.mood]
  document.body.dataset.mood = summary.mood
  document.title = `${MOODS[summary.mood]} ${visible(cluster)}`
  const seen = [el('b', {}, cluster), ' as ', el('b', {}, node), ' sees it', view && `, view ${view.epoch}`]
  become($('seen'), el('p', { id: 'seen' }, seen))
}

function lane({ spans, doubted }, now, width) {
  const place = at => Math.min(100, Math.max(0, 100 * (1 - (now - at) / width)))
  const bars = spans.map(({ from, verdict }, at) => {
    const [left, right] = [place(from), place(spans[at + 1]?.from ?? now)]
    return el('i', { class: verdict, style: { left: `${left}%`, width: `${right - left}%` } })
  })
  const marks = doubted.filter(at => at > now - width).map(at => el('i', { class: 'doubt', style: { left: `${place(at)}%` } }))
  const told = spans.map(({ from, verdict }) => `${words(verdict)} from ${clock(from)}`).join(', ')
  return el('div', { class: 'lane', role: 'img', 'aria-label': told || 'nothing is known', title: told }, bars, marks)
}

function members(picture, controls) {
  const width = WINDOWS.find(width => width >= picture.now) ?? WINDOWS.at(-1)
  const speak = picture.members.some(({ metadata }) => Object.keys(metadata).length)
  const cell = (name, ...children) => el('td', { role: 'cell', class: name }, ...children)
  const says = ({ metadata }) => Object.entries(metadata).map(([key, value]) => `${key}=${value}`).join(' ')
  const row = member => el('tr', { role: 'row' },
    el('th', { role: 'rowheader', scope: 'row', class: visible(member.node).length > 36 ? 'long' : null }, member.node),
    cell('state', tag(member.state, member.state === 'suspected' && member.accusers
      ? `suspected by ${member.accusers}` : undefined)),
    cell('line', lane(member, picture.now, width)),
    speak && el('td', { role: 'cell', class: 'says', title: says(member) }, says(member)),
    cell('addr', member.addr),
    controls && cell('break', controls.member(member, picture)))
  const head = (text, name) => el('th', { role: 'columnheader', scope: 'col', class: name }, text)
  const ages = el('span', { class: 'ages' }, [span(width) + ' ago', span(width / 2), 'now'].map(age => el('span', {}, age)))
  fill('members',
    el('table', { role: 'table' },
      el('thead', { role: 'rowgroup' }, el('tr', { role: 'row' }, head('name'), head('is', 'state'), head(ages, 'line'),
        speak && head('says', 'says'), head('address', 'addr'), controls && head('break it', 'break'))),
      el('tbody', { role: 'rowgroup' }, picture.members.map(row))),
    picture.others > 0 && el('p', { class: 'note' }, `and ${picture.others} more, all well`))
}

const OPINIONS = { trust: ['trusts', ''], suspect: ['suspects', '!'], unsure: ['is unsure of', '?'] }
function matrix({ matrix: { observers, targets, cells, only_doubts }, ...picture }, controls) {
  const doubts = []
  const cell = (observer, target, said) => {
    if (observer === target) return el('td', { class: 'self' })
    const [opinion, phi] = said ?? []
    const [verb, sign] = OPINIONS[opinion] ?? ['has no opinion of', '']
    const text = `${observer} ${verb} ${target}${said ? `, φ ${phi.toFixed(1)}` : ''}`
    if (sign) doubts.push(el('li', {}, el('b', {}, observer), ` ${verb} `, el('b', {}, target), ` (φ ${phi.toFixed(1)})`))
    // Small levels come and go with every heartbeat, and mean nothing.
    const level = said && (sign || phi >= 1) ? `${sign}${phi < 10 ? phi.toFixed(1) : Math.round(Math.min(phi, 999))}` : said ? '·' : ''
    const content = controls?.link(observer, target, level, text, picture) ?? el('span', { title: text }, level)
    return el('td', { class: sign ? opinion : phi >= 1 ? 'rising' : null }, content)
  }
  const rows = observers.map((observer, row) => el('tr', {}, el('th', { scope: 'row', title: observer }, short(observer)),
    targets.map((target, column) => cell(observer, target, cells[row][column]))))
  const large = targets.length > 12
  $('main').classList.toggle('large', large)
  const long = targets.some(target => visible(target).length > 5)
  const table = el('table', { class: long ? 'long' : null }, el('thead', {}, el('tr', {}, el('td'),
    targets.map(target => el('th', { scope: 'col' }, el('span', { title: target }, short(target)))))), el('tbody', {}, rows))
  const nobody = el('p', { class: 'note' }, 'Nobody suspects anybody.')
  fill('matrix',
    // Who has no mouse scrolls with the arrow keys.
    observers.length > 1 || doubts.length ? el('div', { class: 'grid', tabindex: large && '0' }, table) : nobody,
    el('ul', { class: 'doubts' }, doubts.length ? doubts : el('li', {}, 'Nobody suspects anybody.')),
    observers.length > 1 && el('p', { class: 'note legend' }, 'Rows suspect columns, at the level φ: at 5, one live node in 100,000 is this silent.'
      + (only_doubts ? ' Only doubts are shown.' : '')))
}

function news({ news }) {
  const item = ({ at, text }) => el('li', {}, el('time', {}, clock(at)), ' ', el('span', {}, phrase(text)))
  fill('news', news.length ? el('ol', { tabindex: '0', 'aria-labelledby': 'news-head' }, news.slice(0, 100).map(item))
    : el('p', { class: 'note' }, 'Nothing, in the last ten minutes.'))
}

function decided({ view, node }) {
  const table = rows => el('table', {}, el('tbody', {}, rows))
  fill('leases', view?.leases.length ? table(view.leases.map(({ name, owner, token }) => el('tr', {}, el('th', { scope: 'row' }, name),
    el('td', {}, owner, owner === node && ' (here)'), el('td', { class: 'number' }, `token ${token}`))))
    : el('p', { class: 'note' }, 'Nobody holds a lease.'))
  const unwell = view?.voters.some(({ condition }) => condition !== 'well')
  fill('voters', view ? [
    el('p', {}, view.voters.map(({ node, condition }) => [tag(condition, condition === 'well' ? node : `${node} ${words(condition)}`), ' '])),
    unwell && el('p', { class: 'note' }, view.advice, '.'),
  ] : el('p', { class: 'note' }, 'There are none yet.'))
}

function clocks({ clocks }) {
  // The least of these that all fit in, in seconds.
  const widest = Math.max(...clocks.flatMap(({ ahead }) => ahead.map(Math.abs)), 1e-4)
  const power = 10 ** Math.floor(Math.log10(widest))
  const scale = power * [1, 2, 5, 10].find(step => step * power >= widest * 0.999)
  const place = seconds => 50 + 50 * seconds / scale
  const row = ({ node, ahead: [least, most], wrong }) => {
    const off = least > 0 ? `+${time(least)}` : most < 0 ? `−${time(-most)}` : `±${time(Math.max(most, -least))}`
    return el('tr', { class: wrong ? 'wrong' : null }, el('th', { scope: 'row', title: node }, short(node)), el('td', { class: 'clock' },
      el('i', { style: { left: `${place(least)}%`, width: `${place(most) - place(least)}%` } })),
    el('td', { class: 'number' }, wrong && '! ', off))
  }
  fill('clocks', clocks.length ? [
    el('table', {}, el('tbody', {}, clocks.map(row))),
    el('p', { class: 'note' }, `Least to most that each is ahead of the voters’ median. Full width: ±${time(scale)}.`),
  ] : el('p', { class: 'note' }, 'Not known: most voters are not heard, or there are none.'))
}

/** What was counted in the last pictures, for rates. */
let counted = []
function own({ own: { standing, storage, counters }, now }) {
  if (counted.length && counted.at(-1).sent_bytes > counters.sent_bytes) counted = []
  counted = [...counted.slice(-10), { ...counters, now }]
  const [first, last] = [counted[0], counted.at(-1)]
  const rate = what => last.now > first.now ? `${((last[what] - first[what]) / (last.now - first.now) / 1e3).toFixed(1)} kB/s` : '…'
  const rows = [
    ['standing', standing && words(standing)], ['disk', storage],
    ['sends', rate('sent_bytes')], ['receives', rate('received_bytes')],
    ['refused datagrams', counters.rejected], ['did not run for', time(counters.paused_us / 1e6)],
  ]
  fill('own', el('table', {}, el('tbody', {}, rows.map(([name, value]) =>
    el('tr', {}, el('th', { scope: 'row' }, name), el('td', { class: 'number' }, value ?? '…'))))))
}

// The stream.

/** Buttons that break things. Only the demonstration sends `controls`, and has this file. */
let controls = null
async function draw(picture) {
  if (picture.controls && !controls) controls = await import('./controls.js')
  const began = Date.now() - picture.now * 1e3
  // Not with every picture, or the seconds would flicker.
  if (Math.abs(began - zero) > 1500) zero = began
  document.body.classList.remove('old')
  headline(picture)
  members(picture, controls)
  matrix(picture, controls)
  news(picture)
  decided(picture)
  clocks(picture)
  own(picture)
  if (controls) fill('controls', controls.bar(picture))
}

let stream = null
let heard = performance.now()
/** How many seconds may pass without a picture. */
let silence_max = PATIENCE
function listen() {
  stream?.close()
  stream = null
  // A page that nobody sees costs the node nothing.
  if (document.hidden) return
  heard = performance.now()
  stream = new EventSource('v1/overview')
  stream.onmessage = ({ data }) => {
    heard = performance.now()
    const picture = JSON.parse(data)
    silence_max = picture.next_in + PATIENCE
    draw(picture)
  }
  stream.onerror = () => {
    stream?.close()
    stream = null
  }
}
function look() {
  const silence = (performance.now() - heard) / 1e3
  if (!document.hidden && (stream === null || silence > silence_max)) {
    document.body.classList.add('old')
    document.body.dataset.mood = 'bad'
    $('sign').textContent = '✕'
    const lost = 'No answer from the node. What stands below is old.'
    if ($('spoken').textContent !== lost) $('spoken').textContent = lost
    $('headline').textContent = lost
    if (stream === null || silence > 2 * silence_max) listen()
  }
}
document.addEventListener('visibilitychange', listen)
setInterval(look, 1000)
listen()
