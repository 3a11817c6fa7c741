// Renders the overviews that the server sends (`src/overview.rs`). Names and metadata come from
// other nodes, so they are always inserted as text, never as markup, and invisible characters in
// them are escaped.

const WINDOWS = [60, 120, 300, 600] // widths of the timeline in seconds: the first that covers the node's uptime is used
const GRACE_SECONDS = 5 // how late an overview may be before the page is marked as stale

const $ = id => document.getElementById(id)
const HIDDEN = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Co}\p{Cn}]/gu
const visible = text => String(text).replace(HIDDEN, c => `\\u{${c.codePointAt(0).toString(16)}}`)

/** Shortens a long name in the middle, because pod names differ only in their last characters. */
function short(name) {
  const letters = [...visible(name)]
  return letters.length > 18 ? [...letters.slice(0, 7), '…', ...letters.slice(-9)].join('') : name
}

/** Creates an element. Attributes that are null or false are left out; `style` is an object. */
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

/** Patches `old` to match `fresh`. It changes only what differs, which preserves focus, selection and scroll position. */
function patch(old, fresh) {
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
  after.forEach((child, at) => at < before.length ? patch(before[at], child) : old.append(child))
  before.slice(after.length).forEach(child => child.remove())
}
export const fill = (id, ...children) => patch($(id).lastElementChild, el('div', {}, ...children))

// Text formatting.

/** Renders alternating text and names. Names are bold, so that none can be mistaken for text. */
const phrase = pieces => pieces.map((piece, at) => at % 2 ? el('b', {}, piece) : piece)
const capital = text => text.charAt(0).toUpperCase() + text.slice(1)
export function ago(seconds) {
  if (seconds < 90) return `${Math.max(0, Math.round(seconds))} s ago`
  return seconds < 5400 ? `${Math.round(seconds / 60)} min ago` : `${Math.round(seconds / 3600)} h ago`
}
const span = seconds => seconds < 60 ? `${seconds} s` : `${seconds / 60} min`
const time = (seconds, unit = 's') => seconds < 0.995 && unit === 's' ? time(seconds * 1e3, 'ms') : `${+seconds.toPrecision(2)} ${unit}`
const words = text => text.replaceAll('_', ' ')
const STATES = {
  alive: ['ok', '✓'], heard: ['ok', '✓'], undecided: ['unsure', '?'], pausing: ['unsure', '‖'],
  suspected: ['bad', '!'], suspended: ['bad', '‼'], dead: ['gone', '✕'], left: ['gone', '→'],
  well: ['ok', '✓'], silent: ['bad', '!'], disk_lost: ['bad', '!'], disk_failed: ['bad', '!'],
  other_history: ['bad', '!'],
}
function tag(state, text = words(state)) {
  const [kind, sign] = STATES[state] ?? ['unsure', '?']
  return el('span', { class: `tag ${kind}` }, el('span', { 'aria-hidden': 'true' }, sign), ` ${text}`)
}

/** The origin of the node's timestamps, on this browser's clock. */
let originMs = 0
const clock = at => new Date(originMs + at * 1e3).toTimeString().slice(0, 8)

// Sections of the page.

const MOODS = { well: '✓', uneasy: '!', bad: '✕' }
function headline({ summary, cluster, node, now, view }) {
  const say = withAges => summary.sentences.map(({ text, at }) => {
    const [first, ...rest] = text
    return [phrase([capital(first), ...rest]), withAges && at != null && ` ${ago(now - at)}`, '. ']
  })
  patch($('headline'), el('h1', { id: 'headline' }, say(true)))
  const spoken = el('p', { id: 'spoken', class: 'unseen', role: 'status' }, say(false))
  if (spoken.textContent !== $('spoken').textContent) patch($('spoken'), spoken)
  $('sign').textContent = MOODS[summary.mood]
  document.body.dataset.mood = summary.mood
  document.title = `${MOODS[summary.mood]} ${visible(cluster)}`
  const seen = [el('b', {}, cluster), ' as ', el('b', {}, node), ' sees it', view && `, view ${view.epoch}`]
  patch($('seen'), el('p', { id: 'seen' }, seen))
}

function lane({ spans, doubted }, now, width) {
  const place = at => Math.min(100, Math.max(0, 100 * (1 - (now - at) / width)))
  const bars = spans.map(({ from, verdict }, at) => {
    const [left, right] = [place(from), place(spans[at + 1]?.from ?? now)]
    return el('i', { class: verdict, style: { left: `${left}%`, width: `${right - left}%` } })
  })
  const marks = doubted.filter(at => at > now - width).map(at => el('i', { class: 'doubt', style: { left: `${place(at)}%` } }))
  const description = spans.map(({ from, verdict }) => `${words(verdict)} from ${clock(from)}`).join(', ')
  return el('div', { class: 'lane', role: 'img', 'aria-label': description || 'nothing is known', title: description }, bars, marks)
}

// The size of a member's key/value state.
function dataSize({ keys, bytes, stale }) {
  const size = bytes < 1024 ? `${bytes} B` : bytes < 1024 ** 2 ? `${Math.round(bytes / 1024)} KiB` : `${(bytes / 1024 ** 2).toFixed(1)} MiB`
  return `${keys.toLocaleString('en')} ${keys === 1 ? 'key' : 'keys'}, ${size}${stale ? ', stale' : ''}`
}

const CHOSEN_KEYS = ['gossip.ready', 'gossip.draining', 'gossip.zone', 'gossip.weight']
const REASONS = { silence: 'fell silent', refused: 'port closed', exited: 'process ended' }
function members(overview, controls) {
  const width = WINDOWS.find(width => width >= overview.now) ?? WINDOWS.at(-1)
  // The entries that a node sets by itself, such as `gossip.flapping`, are left out.
  const shown = ({ metadata }) => Object.entries(metadata).filter(([key]) => !key.startsWith('gossip.') || CHOSEN_KEYS.includes(key))
  const metadataText = member => shown(member).map(([key, value]) => `${key}=${value}`).join(' ')
  const hasMetadata = overview.members.some(metadataText)
  const end = ({ ended, reason }) => ended != null && el('small', { class: 'note' }, ago(overview.now - ended), reason && `, ${REASONS[reason] ?? words(reason)}`)
  const hasData = overview.members.some(({ data }) => data)
  const cell = (name, ...children) => el('td', { role: 'cell', class: name }, ...children)
  const row = member => el('tr', { role: 'row' },
    el('th', { role: 'rowheader', scope: 'row', class: visible(member.node).length > 36 ? 'long' : null }, member.node),
    cell('state', tag(member.state, member.state === 'suspected' && member.accusers
      ? `suspected by ${member.accusers}` : undefined), end(member)),
    cell('level', member.suspicion_level?.toFixed(1)),
    cell('line', lane(member, overview.now, width)),
    hasMetadata && el('td', { role: 'cell', class: 'says', title: metadataText(member) }, metadataText(member)),
    hasData && cell('says', member.data && dataSize(member.data)),
    cell('addr', member.addr),
    controls && cell('break', controls.member(member, overview)))
  const head = (text, name) => el('th', { role: 'columnheader', scope: 'col', class: name }, text)
  const ages = el('span', { class: 'ages' }, [span(width) + ' ago', span(width / 2), 'now'].map(age => el('span', {}, age)))
  fill('members',
    el('table', { role: 'table' },
      el('thead', { role: 'rowgroup' }, el('tr', { role: 'row' }, head('name'), head('state', 'state'),
        head('suspicion level', 'level'), head(ages, 'line'),
        hasMetadata && head('metadata', 'says'), hasData && head('key/value state', 'says'),
        head('address', 'addr'), controls && head('break it', 'break'))),
      el('tbody', { role: 'rowgroup' }, overview.members.map(row))),
    overview.others > 0 && el('p', { class: 'note' }, `and ${overview.others} more, all healthy`))
}

const OPINIONS = { trust: ['trusts', ''], suspect: ['suspects', '!'], unsure: ['is unsure of', '?'] }
function matrix({ matrix: { observers, targets, cells, only_doubts }, ...overview }, controls) {
  const doubts = []
  const cell = (observer, target, held) => {
    if (observer === target) return el('td', { class: 'self' })
    const [opinion, phi] = held ?? []
    const [verb, sign] = OPINIONS[opinion] ?? ['has no opinion of', '']
    const text = `${observer} ${verb} ${target}${held ? `, φ ${phi.toFixed(1)}` : ''}`
    if (sign) doubts.push(el('li', {}, el('b', {}, observer), ` ${verb} `, el('b', {}, target), ` (φ ${phi.toFixed(1)})`))
    // Levels below 1 fluctuate with every heartbeat, so they are shown as a dot.
    // An agent knows only the level at which another observer began to doubt.
    const isLowerBound = sign && !controls && observer !== overview.node
    const level = isLowerBound ? `${sign}${Math.floor(Math.min(phi, 99))}+` : held && (sign || phi >= 1) ? `${sign}${phi < 9.95 ? phi.toFixed(1) : Math.round(Math.min(phi, 999))}` : held ? '·' : ''
    const content = controls?.link(observer, target, level, text, overview) ?? el('span', { title: text }, level)
    return el('td', { class: sign ? opinion : phi >= 1 ? 'rising' : null }, content)
  }
  const rows = observers.map((observer, row) => el('tr', {}, el('th', { scope: 'row', title: observer }, short(observer)),
    targets.map((target, column) => cell(observer, target, cells[row][column]))))
  const large = targets.length > 12
  $('main').classList.toggle('large', large)
  const long = targets.some(target => visible(target).length > 5)
  const table = el('table', { class: long ? 'long' : null }, el('thead', {}, el('tr', {}, el('td'),
    targets.map(target => el('th', { scope: 'col' }, el('span', { title: target }, short(target)))))), el('tbody', {}, rows))
  const noSuspicions = el('p', { class: 'note' }, 'No member is suspected.')
  fill('matrix',
    // A large grid is focusable, so that keyboard users can scroll it.
    observers.length > 1 || doubts.length ? [
      el('div', { class: 'grid', tabindex: large && '0' }, table),
      el('ul', { class: 'doubts' }, doubts.length ? doubts : el('li', {}, noSuspicions)),
    ] : noSuspicions,
    observers.length > 1 && el('p', { class: 'note legend' }, 'Each cell shows how strongly the node of that row suspects the node of that column, as the suspicion level φ. At most about one heartbeat in 100,000 is late enough to reach 5. Once a node is suspected, its level keeps rising with time, and is no longer a probability.'
      + (controls ? '' : ' A + marks the level at which another node began to suspect, which may have risen since.')
      + (only_doubts ? ' Only suspect and unsure opinions are shown.' : '')))
}

function news({ news }) {
  const item = ({ at, text }) => el('li', {}, el('time', {}, clock(at)), ' ', el('span', {}, phrase(text)))
  fill('news', news.length ? el('ol', { tabindex: '0', 'aria-labelledby': 'news-head' }, news.map(item))
    : el('p', { class: 'note' }, 'No events in the last ten minutes.'))
}

function leasesAndVoters({ view, node }) {
  const table = rows => el('table', {}, el('tbody', {}, rows))
  fill('leases', view?.leases.length ? table(view.leases.map(({ name, owner, token, ended, trouble }) => el('tr', {}, el('th', { scope: 'row' }, name),
    el('td', {}, !view.is_current && 'last known: ', owner, ended ? ' (ended)' : trouble ? ` (${trouble})` : owner === node && ' (here)'), el('td', { class: 'number' }, `token ${token}`))))
    : el('p', { class: 'note' }, view && !view.is_current ? 'No lease is known.' : 'No lease is held.'))
  const unhealthy = view?.voters.some(({ condition }) => condition !== 'well')
  fill('voters', view ? [
    el('p', {}, view.voters.map(({ node, condition }) => [tag(condition, condition === 'well' ? node : `${node} ${words(condition)}`), ' '])),
    unhealthy && el('p', { class: 'note' }, `As ${node} sees it: ${view.advice}.`),
  ] : el('p', { class: 'note' }, 'There are none yet.'))
}

function clocks({ clocks }) {
  // The scale, in seconds, is the smallest 1, 2 or 5 times a power of ten that fits all offsets.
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
    el('p', { class: 'note' }, `Bounds on each clock’s offset from the voters’ median. Full width: ±${time(scale)}.`),
  ] : el('p', { class: 'note' }, 'Unknown: this node cannot reach a majority of the voters, or the cluster has no voters.'))
}

/** The counters of the last few overviews, for computing rates. */
let samples = []
function own({ own: { standing, storage, store_works, counters }, now }) {
  if (samples.length && samples.at(-1).sent_bytes > counters.sent_bytes) samples = []
  samples = [...samples.slice(-10), { ...counters, now }]
  const [first, last] = [samples[0], samples.at(-1)]
  const rate = what => last.now > first.now ? `${((last[what] - first[what]) / (last.now - first.now) / 1e3).toFixed(1)} kB/s` : '…'
  const rows = [
    ['quorum status', standing && words(standing)], store_works === null ? ['storage', storage] : ['store', store_works ? 'works' : 'fails'],
    ['sends', rate('sent_bytes')], ['receives', rate('received_bytes')],
    ['rejected datagrams', counters.rejected], ['paused for', time(counters.paused_us / 1e6)],
  ]
  fill('own', el('table', {}, el('tbody', {}, rows.map(([name, value]) =>
    el('tr', {}, el('th', { scope: 'row' }, name), el('td', { class: 'number' }, value ?? '…'))))))
}

// The event stream.

/** Buttons that inject faults. Only the `cluster` example sends `controls` and serves that file. */
let controls = null
async function draw(overview) {
  if (overview.controls && !controls) controls = await import('./controls.js')
  const newOriginMs = Date.now() - overview.now * 1e3
  // Adjust the origin only after a large change, or the displayed seconds would flicker.
  if (Math.abs(newOriginMs - originMs) > 1500) originMs = newOriginMs
  document.body.classList.remove('old')
  headline(overview)
  members(overview, controls)
  matrix(overview, controls)
  news(overview)
  leasesAndVoters(overview)
  clocks(overview)
  own(overview)
  controls?.draw(overview)
}

let stream = null
let lastMessageAt = performance.now()
/** How many seconds may pass without an overview. */
let silenceMax = GRACE_SECONDS
function connect() {
  stream?.close()
  stream = null
  // A hidden page closes its stream, so that it puts no load on the node.
  if (document.hidden) return
  lastMessageAt = performance.now()
  stream = new EventSource('v1/overview')
  stream.onmessage = ({ data }) => {
    lastMessageAt = performance.now()
    const overview = JSON.parse(data)
    silenceMax = overview.next_in + GRACE_SECONDS
    draw(overview)
  }
  stream.onerror = () => {
    stream?.close()
    stream = null
  }
}
function checkStale() {
  const silence = (performance.now() - lastMessageAt) / 1e3
  if (!document.hidden && (stream === null || silence > silenceMax)) {
    document.body.classList.add('old')
    document.body.dataset.mood = 'bad'
    $('sign').textContent = '✕'
    document.title = '✕ no answer'
    const lost = 'No answer from the node. The data below is out of date.'
    if ($('spoken').textContent !== lost) $('spoken').textContent = lost
    $('headline').textContent = lost
    if (stream === null || silence > 2 * silenceMax) connect()
  }
}
document.addEventListener('visibilitychange', connect)
setInterval(checkStale, 1000)
connect()
