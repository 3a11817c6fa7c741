'use strict'
// Draws the two charts. A `line` is a detector with its label, its colour, its points, and the point
// that is picked. Only the labels of the axes are written here, and no result is computed.

const MARGIN = { left: 64, right: 16 }

const short = value => value >= 1e6 ? value.toExponential(0) : value.toLocaleString('en', { maximumSignificantDigits: 3 })
const tickTime = seconds => seconds < 1 ? `${short(seconds * 1e3)} ms` : `${short(seconds)} s`

function shape(parent, name, attributes, text = '') {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name)
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, value)
  element.textContent = text
  return parent.appendChild(element)
}

// Empties a chart, and returns its width.
function clear(svg, height) {
  svg.replaceChildren()
  svg.setAttribute('height', height)
  return svg.clientWidth
}

// A logarithmic scale that maps `low` to the pixel `from`, and `high` to the pixel `to`.
function logScale(low, high, from, to) {
  const scale = value => from + (to - from) * Math.log(value / low) / Math.log(high / low)
  // The coarsest steps that give three ticks.
  for (const steps of [[1], [1, 2, 5], [1, 1.5, 2, 3, 4, 5, 6, 8]]) {
    scale.ticks = []
    for (let exponent = Math.floor(Math.log10(low)); 10 ** exponent <= high; exponent++) {
      const ticks = steps.map(step => step * 10 ** exponent)
      scale.ticks.push(...ticks.filter(tick => tick >= low && tick <= high))
    }
    if (scale.ticks.length >= 3) break
  }
  return scale
}

function horizontalTick(svg, y, width, label) {
  shape(svg, 'line', { class: 'grid', x1: MARGIN.left, x2: width - MARGIN.right, y1: y, y2: y })
  shape(svg, 'text', { x: MARGIN.left - 6, y: y + 4, 'text-anchor': 'end' }, label)
}

// The bins in which a point has false suspicions. Each hexadecimal digit holds four.
function markedBins(point) {
  return [...point.marks].flatMap((digit, place) =>
    [0, 1, 2, 3].filter(bit => parseInt(digit, 16) >> bit & 1).map(bit => 4 * place + bit))
}

function drawTimeline(svg, recording, lines) {
  const [top, bottom, axisHeight, laneHeight] = [20, 162, 24, 34]
  const width = clear(svg, bottom + axisHeight + laneHeight * lines.length)
  const span = width - MARGIN.left - MARGIN.right
  const binWidth = span / recording.silences.length
  const x = bin => MARGIN.left + bin * binWidth

  const lengths = recording.silences.filter(length => length > 0)
  const least = Math.min(...lengths) / 2
  const y = logScale(least, Math.max(10 * least, 1.2 * Math.max(...lengths)), bottom, top)
  const learning = recording.firstJudgedBin * binWidth
  shape(svg, 'rect', { class: 'panel', x: x(0), y: top, width: learning, height: bottom - top })
  for (const tick of y.ticks) horizontalTick(svg, y(tick), width, tickTime(tick))
  const outline = recording.silences.map((length, bin) =>
    `V${y(Math.max(length, least))}H${x(bin + 1)}`)
  shape(svg, 'path', { class: 'silence', d: `M${x(0)},${bottom}${outline.join('')}V${bottom}Z` })
  shape(svg, 'text', { x: x(0), y: top - 6 }, 'warm-up (shaded), which is not judged')

  const steps = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21600, 86400, 864000]
  const step = steps.find(step => span * step / recording.length > 70) ?? recording.length
  for (let at = 0; span * (1 - at / recording.length) > 10; at += step) {
    const place = { x: x(0) + span * at / recording.length, y: bottom + 16, 'text-anchor': 'middle' }
    const [length, unit] = step < 60 ? [1, 's'] : step < 3600 ? [60, 'min'] : [3600, 'h']
    const label = `${short(at / length)} ${unit}`
    shape(svg, 'text', place, label)
  }

  lines.forEach((line, index) => {
    const lane = shape(svg, 'g', { class: 'lane' })
    lane.style.setProperty('--colour', line.colour)
    const y = bottom + axisHeight + index * laneHeight + 17
    shape(lane, 'text', { class: 'name', x: x(0), y: y - 4 }, `${line.label}, at ${line.picked.cells[1]}`)
    shape(lane, 'rect', { class: 'panel', x: x(0), y, width: span, height: 13 })
    for (const bin of markedBins(line.picked)) {
      shape(lane, 'rect', { class: 'mark', x: x(bin), y, width: Math.max(2, binWidth), height: 13 })
    }
  })
}

// Draws fixed timeouts as steps, other settings as points, and a line at the `chosen` timeout.
function drawCurves(svg, lines, units, chosen) {
  // A logarithmic axis has no zero, so "none" has a row of its own below it.
  const [top, bottom, none] = [30, 280, 306]
  const width = clear(svg, none + 46)
  const all = lines.flatMap(line => line.points)
  if (all.length === 0) return
  // The chart ends where every detector has reached none, unless a row or the choice lies beyond.
  const ends = lines.flatMap(({ points }) => [points[0], points.find(it => it.rate === 0) ?? points.at(-1)])
  const times = [...ends, ...all.filter(it => it.inTable), chosen].filter(Boolean).map(it => it.timeout)
  const last = Math.max(...times) * 1.3

  const x = logScale(Math.min(...times) / 1.3, last, MARGIN.left, width - MARGIN.right)
  const rates = all.map(point => point.rate).filter(rate => rate > 0)
  const least = rates.length > 0 ? Math.min(...rates) / 1.2 : 1
  const rateScale = logScale(least, Math.max(10 * least, ...rates), bottom, top)
  const y = point => point.rate === 0 ? none : rateScale(point.rate)
  const circle = (parent, name, point, r) => shape(parent, 'circle', { class: name, cx: x(point.timeout), cy: y(point), r })

  shape(svg, 'text', { x: 0, y: 13 }, units.yTitle)
  for (const tick of rateScale.ticks) horizontalTick(svg, rateScale(tick), width, short(tick))
  horizontalTick(svg, none, width, 'none')
  let labelled = -Infinity
  for (const tick of x.ticks) {
    shape(svg, 'line', { class: 'grid', x1: x(tick), x2: x(tick), y1: top, y2: none })
    if (x(tick) - labelled < 52) continue
    labelled = x(tick)
    shape(svg, 'text', { class: 'tick', x: Math.min(labelled, width - 24), y: none + 24, 'text-anchor': 'middle' }, units.tick(tick))
  }
  shape(svg, 'text', { x: width / 2, y: none + 42, 'text-anchor': 'middle' }, units.xTitle)
  shape(svg, 'line', { class: 'chosen', x1: x(chosen.timeout), x2: x(chosen.timeout), y1: top, y2: none })

  // The first line is drawn last, so that it is on top.
  for (const line of lines.toReversed()) {
    const group = shape(svg, 'g', { class: 'detector' })
    group.style.setProperty('--colour', line.colour)
    shape(group, 'title', {}, line.label)
    const points = line.points.filter(point => point.timeout <= last)
    if (line.isFixed) {
      const steps = points.map((it, place) => place ? `H${x(it.timeout)}V${y(it)}` : `M${x(it.timeout)},${y(it)}`)
      shape(group, 'path', { class: 'curve', d: steps.join('') })
    } else {
      for (const point of points) shape(circle(group, 'point', point, 3.5), 'title', {}, point.cells[0])
    }
    if (line.picked) circle(group, 'dot', line.picked, 7)
  }
  const advised = all.find(point => point.isAdvised)
  if (advised) {
    circle(svg, 'advice', advised, 11)
    const place = { x: Math.min(x(advised.timeout), width - 30), y: y(advised) - 16 }
    shape(svg, 'text', { class: 'name', ...place, 'text-anchor': 'middle' }, 'advised')
  }
}
