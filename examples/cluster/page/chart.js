// Draws the detector with which one node observes another, from the samples that `chart.rs` sends.
// Each point is a sample: nothing is smoothed, and the lines have gaps where samples are missing.
import { ago, el } from './page.js'

const WINDOW = 30 // the seconds that the charts over time cover
const GAP = 0.5 // samples that are more seconds apart are not joined
const MARGIN = { left: 44, right: 12, top: 22, bottom: 22 }

const picker = (id, label) => el('select', { id, 'aria-label': label })
const figure = (id, ...caption) => el('figure', { id }, el('figcaption', {}, caption), el('div', { class: 'plot' }))
const key = (kind, text) => el('span', { class: `key ${kind}` }, text)
const section = el('section', { id: 'detector', 'aria-labelledby': 'detector-head' },
  el('h2', { id: 'detector-head' }, 'How ', picker('observer', 'observer'), ' observes ', picker('target', 'observed node')),
  el('p', { id: 'reading' }),
  figure('level', el('b', {}, 'Suspicion level'), ' rises until the node is heard'),
  figure('timeout', el('span', {}, key('timeout', 'Timeout'), ': the silence that would be suspected. Past outages, loss and jitter raise it'), key('silence', 'actual silence')),
  figure('closeup', el('b', {}), el('span', {})))
document.getElementById('members').after(section)
const find = selector => section.querySelector(selector)

/** The configured threshold, and whether the voters have declared the target dead. */
let usualThreshold = 5
let isDead = false

/** Offers these nodes, and selects the link that is drawn. */
export function offer(names, drawn, threshold, isTargetDead) {
  [usualThreshold, isDead] = [threshold, isTargetDead]
  for (const [at, select] of [find('#observer'), find('#target')].entries()) {
    if (!select.length) select.append(...names.map(name => el('option', {}, name)))
    // An open list is left alone.
    if (select.dataset.drawn !== drawn[at]) select.value = select.dataset.drawn = drawn[at]
  }
}

/** The link that the user has picked. Picking the node at the other end reverses the link. */
export function picked() {
  const [observer, target] = [find('#observer'), find('#target')]
  if (observer.value !== target.value) return { observer: observer.value, target: target.value }
  return { observer: target.dataset.drawn, target: observer.dataset.drawn }
}

// The samples.

let link = []
let now = 0
/** The samples of the last `WINDOW` seconds, and those of them in which the target was observed. */
let levels = []
let samples = []
/** The samples of the current silence, from its heartbeat on. */
let silence = []
/** The last silence in which trust ended. It is kept, because it is over too soon to be watched. */
let doubted = null

const isTrusted = ({ opinion }) => opinion === 'trust'

function receive(message) {
  if (String(message.link) !== String(link)) [link, levels, samples, silence, doubted] = [message.link, [], [], [], null]
  now = message.now
  for (const sample of message.samples) {
    if (sample.at <= levels.at(-1)?.at) continue
    levels.push(sample)
    if (!sample.opinion) continue
    const last = samples.at(-1)
    // A gap in the samples may hide heartbeats, unless the silence spans it.
    const follows = last && sample.at - last.at <= Math.max(GAP, sample.silence)
    if (!follows || sample.silence < last.silence) silence = []
    sample.endsTrust = follows && isTrusted(last) && !isTrusted(sample)
    samples.push(sample)
    // What follows the end of trust is kept only as far as the close-up shows it.
    const end = silence.find(({ endsTrust }) => endsTrust)
    if (end ? sample.silence <= 1.2 * end.silence : isTrusted(sample) || sample.endsTrust) silence.push(sample)
    if (sample.endsTrust) doubted = silence
  }
  levels = levels.filter(({ at }) => at > now - WINDOW)
  samples = samples.filter(({ at }) => at > now - WINDOW)
}

// Drawing.

function svg(tag, attributes, ...children) {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag)
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value)
  element.append(...children.flat(Infinity).filter(Boolean))
  return element
}

const duration = seconds => seconds < 0.9995 ? `${Math.round(seconds * 1e3)} ms` : `${+seconds.toFixed(2)} s`
const highest = (list, field) => list.reduce((most, sample) => Math.max(most, sample[field]), 0)

/** Round values from 0 to at least `most`, in at most `count` steps. */
function ticks(most, count) {
  const power = 10 ** Math.floor(Math.log10(most / count))
  const step = power * [1, 2, 5, 10].find(factor => factor * power * count >= most)
  return Array.from({ length: Math.ceil(most / step - 1e-9) + 1 }, (_, at) => +(at * step).toPrecision(6))
}

/** The axes of a figure, and the marks that can be drawn in it. An axis has `ticks` and a `label` for each. */
function plot(id, across, up) {
  const box = find(`#${id} .plot`)
  const [left, right, top, bottom] = [MARGIN.left, box.clientWidth - MARGIN.right, MARGIN.top, box.clientHeight - MARGIN.bottom]
  const scale = ({ ticks }, from, to) => value => +(from + (to - from) * (value - ticks[0]) / (ticks.at(-1) - ticks[0])).toFixed(1)
  const [x, y] = [scale(across, left, right), scale(up, bottom, top)]
  const text = (kind, x, y, anchor, words) => svg('text', { class: kind, x, y, 'text-anchor': anchor }, words)
  const path = (kind, d) => svg('path', { class: kind, d })
  // A curve leaves the chart where its values exceed the axis.
  const clipped = (...marks) => svg('g', { 'clip-path': `url(#${id}-area)` }, marks)
  const axes = [
    svg('clipPath', { id: `${id}-area` }, path('', `M${left - 3} ${top}H${right + 3}V${bottom + 3}H${left - 3}Z`)),
    up.ticks.map(value => [path('rule', `M${left} ${y(value)}H${right}`), text('', left - 6, y(value) + 4, 'end', up.label(value))]),
    across.ticks.map(value => text('', x(value), bottom + 16, x(value) > right - 20 ? 'end' : 'middle', across.label(value))),
  ]
  return {
    line: (kind, list, point) => clipped(path(`curve ${kind}`, list.map((sample, at) => {
      const isJoined = at > 0 && sample.at - list[at - 1].at <= GAP
      const [a, b] = point(sample)
      return `${isJoined ? 'L' : 'M'}${x(a)} ${y(b)}`
    }).join(''))),
    /** A horizontal line with a label. */
    threshold: value => [path('threshold', `M${left} ${y(value)}H${right}`), text('threshold', left + 4, y(value) - 6, 'start', `threshold ${+value.toFixed(1)}`)],
    upright: (kind, value) => path(kind, `M${x(value)} ${top}V${bottom}`),
    labelAbove: (kind, value, words) => text(kind, x(value), top - 7, x(value) > right - 30 ? 'end' : 'middle', words),
    labelAtFoot: (kind, value, words) => text(kind, x(value) - 6, bottom - 6, 'end', words),
    dots: (kind, points) => clipped(points.map(([a, b]) => svg('circle', { class: kind, cx: x(a), cy: y(b), r: 2 }))),
    show: (description, ...marks) => box.replaceChildren(svg('svg', { role: 'img', 'aria-label': description }, axes, marks)),
  }
}

const DOUBTS = { suspect: 'suspected', unsure: 'unsure' }
/** Leaves room above the threshold, and reaches at least to `most`. */
function levelAxis(list, most = 0) {
  const threshold = list.length ? Math.min(...list.map(({ threshold }) => threshold)) : usualThreshold
  return { ticks: ticks(Math.max(1.5 * threshold, most), 4), label: String }
}

function drawOverTime() {
  const timeAxis = { ticks: [-WINDOW, -WINDOW * 2 / 3, -WINDOW / 3, 0], label: age => age ? `${-age} s ago` : 'now' }
  const over = field => sample => [sample.at - now, sample[field]]
  const ends = samples.filter(({ endsTrust }) => endsTrust)

  const level = plot('level', timeAxis, levelAxis(samples, highest(levels, 'level')))
  const [first, last] = [samples[0], samples.at(-1)]
  level.show(`The level over the last ${WINDOW} s: at most ${highest(levels, 'level').toFixed(1)}`,
    level.threshold(last?.threshold ?? usualThreshold),
    ends.map(end => level.upright('doubt', end.at - now)),
    ends.slice(-1).map(end => level.labelAbove('doubt', end.at - now, DOUBTS[end.opinion])),
    level.line('phi', levels, over('level')))

  const timeout = plot('timeout', timeAxis, { ticks: ticks(1.1 * (highest(samples, 'timeout') || 0.25), 4), label: value => value ? `${value} s` : '0' })
  const story = last && `The timeout went from ${duration(first.timeout)} to ${duration(last.timeout)}. `
    + `The longest silence was ${duration(highest(samples, 'silence'))}.`
  timeout.show(story ?? 'No samples',
    timeout.line('silence', samples, over('silence')),
    ends.map(end => timeout.upright('doubt', end.at - now)),
    timeout.line('timeout', samples, over('timeout')))
}

/** The samples of the longest silence in the window. */
function longestSilence() {
  const longest = highest(samples, 'silence')
  const end = samples.findLastIndex(({ silence }) => silence === longest)
  let start = end
  while (start > 0 && samples[start - 1].silence < samples[start].silence) start--
  return samples.slice(Math.max(0, start), end + 1)
}

function drawCloseUp() {
  const shown = doubted ?? longestSilence()
  const end = shown.find(({ endsTrust }) => endsTrust)
  // The timeout as it was forecast when the silence began.
  const first = shown[0]
  const longest = Math.max(highest(shown, 'silence'), first?.timeout ?? 0.25)
  const closeUp = plot('closeup', { ticks: ticks(longest, 4), label: value => value ? `${value} s` : 'heartbeat' }, levelAxis(shown))
  let [title, story] = ['Close-up of φ in the longest silence', 'no samples']
  // The forecast assumes that the observer has no other evidence than the silence.
  const isEarly = end && end.silence < first.timeout
  if (end) {
    title = `Close-up of φ, ${ago(now - end.at)}`
    story = `${DOUBTS[end.opinion]} after ${duration(end.silence)}`
    if (isEarly) story += `, before the timeout of ${duration(first.timeout)}`
    // A closed port, or `silence_max`, does not wait for the level.
    if (end.phi < end.threshold) story += ', without waiting for φ'
    else if (end.opinion === 'suspect') story += isEarly ? ', because unanswered probes raised φ sooner' : ', with probes unanswered'
  } else if (first) {
    story = `${duration(highest(shown, 'silence'))} without a heartbeat`
  }
  find('#closeup b').textContent = title
  find('#closeup span').textContent = story
  closeUp.show(`${title}: ${story}`, first && [
    closeUp.threshold((end ?? first).threshold),
    !isEarly && closeUp.upright('timeout', first.timeout),
    end && [closeUp.upright('doubt', end.silence), closeUp.labelAbove('doubt', end.silence, DOUBTS[end.opinion])],
    !isEarly && closeUp.labelAtFoot('timeout', first.timeout, 'timeout'),
    closeUp.line('phi', shown, ({ silence, phi }) => [silence, phi]),
    closeUp.dots('phi', shown.map(({ silence, phi }) => [silence, phi])),
  ])
}

const VERBS = { trust: 'trusts', suspect: 'suspects', unsure: 'is unsure of' }
function describe() {
  const [[observer, target], last] = [link, samples.at(-1)]
  // The timeout is a forecast, so it says nothing once trust has ended.
  const timeout = last && isTrusted(last) ? ` The timeout is ${duration(last.timeout)}.` : ''
  const isRecent = sample => sample && now - sample.at <= GAP
  let text = `${observer} does not observe ${target} at present.`
  if (isRecent(last)) text = `${observer} ${VERBS[last.opinion]} ${target}.${timeout}`
  else if (isRecent(levels.at(-1))) {
    text = isDead
      ? `${target} was declared dead, so its level now rises with time alone.`
      : `${observer} takes the level of ${target} from the nodes that observe it.`
  }
  find('#reading').textContent = text
}

function draw() {
  describe()
  drawOverTime()
  drawCloseUp()
}

let stream = null
let frame = 0
function connect() {
  stream?.close()
  // A hidden page closes its stream, so that the observer is not sampled.
  if (document.hidden) return
  stream = new EventSource('samples')
  stream.onmessage = ({ data }) => {
    receive(JSON.parse(data))
    // A slow browser draws once for several messages, and so does not fall behind.
    cancelAnimationFrame(frame)
    frame = requestAnimationFrame(draw)
  }
}
document.addEventListener('visibilitychange', connect)
connect()
