// The controls. They only select from the data, whose text enters the page only through `textContent`
// and `append`.

const { views, command } = JSON.parse(document.getElementById('data').textContent)
const byId = id => document.getElementById(id)

const UNITS = { tick: tickTime, xTitle: 'mean timeout', yTitle: 'false suspicions per hour' }
// The links have different intervals, so their comparison needs other units than a single one.
const UNITS_OF_ALL = {
  tick: short,
  xTitle: 'mean timeout, in heartbeat intervals',
  yTitle: 'false suspicions per 1,000 heartbeats, on the worst link',
}

// The detectors that the user has shown or hidden, by their labels.
const choices = new Map()
const isShown = ({ label, shown }) => choices.get(label) ?? shown
let view

function setSlider(id, place, label) {
  const slider = byId(id)
  slider.value = place
  slider.ariaValueText = slider.nextElementSibling.textContent = label
}

function draw() {
  const place = byId('timeout').valueAsNumber
  const stop = view.chart.stops[place]
  const lines = view.chart.detectors.map((it, at) => ({ ...it, picked: it.points[stop?.picks[at]] })).filter(isShown)
  setSlider('timeout', place, stop?.label ?? '')
  drawCurves(byId('curves'), lines, view.isOfAll ? UNITS_OF_ALL : UNITS, stop)
  byId('ring').hidden = !byId('curves').querySelector('.advice')
  byId('readout').replaceChildren()
  for (const { label, colour, picked, points } of lines) {
    const row = element(byId('readout'), 'tr')
    row.style.setProperty('--colour', colour)
    const [name, timeout, , mistakes] = picked?.cells ?? [label, '', '', `measured only from ${points[0]?.cells[1]}`]
    const head = element(row, 'th', { scope: 'row', textContent: name.startsWith(label) ? name : label })
    if (!name.startsWith(label)) element(head, 'small', { textContent: name })
    const cells = [timeout, points.length > 0 ? mistakes : '', picked?.ofFixed ?? '']
    for (const textContent of cells) element(row, 'td', { textContent })
  }
  if (view.silences) drawTimeline(byId('timeline'), view, lines.filter(line => line.picked))
}

function chooseSettings(row, column) {
  const settings = view.bounded[row][column]
  setSlider('limit', row, settings.limit)
  setSlider('threshold', column, settings.threshold)
  byId('reset').disabled = row === view.advisedAt[0] && column === view.advisedAt[1]
  writeBlocks(byId('settings'), settings.text)
}

// The place of the value that is nearest to the wanted one.
function nearest(values, wanted) {
  const distances = values.map(value => Math.abs(value - wanted))
  return distances.indexOf(Math.min(...distances))
}

// Shows a recording with the settings that are nearest to those of the address, or else the advice.
function showView(place, address = new URLSearchParams()) {
  view = views[place]
  byId('recording').selectedIndex = place
  byId('recorded').textContent = view.recorded
  for (const id of ['lead', 'measurement', 'overview', 'fixed', 'cluster', 'budget', 'holdout', 'outline']) {
    writeBlocks(byId(id), view[id] ?? [])
  }
  writeSentence(byId('read-as'), view.readAs ? `The file was read as a ${view.readAs}.` : '')
  const { detectors, stops, start } = view.chart
  byId('choices').replaceChildren(byId('choices').querySelector('legend'))
  for (const detector of detectors) {
    const choice = element(byId('choices'), 'label')
    const box = element(choice, 'input', { type: 'checkbox', checked: isShown(detector), autocomplete: 'off' })
    choice.append(' ', detector.label)
    box.addEventListener('change', () => {
      choices.set(detector.label, box.checked)
      draw()
      writeAddress()
    })
  }
  const [timeout, threshold] = ['timeout', 'threshold'].map(name => Number(address.get(name)))
  byId('timeout').max = stops.length - 1
  byId('timeout').value = timeout > 0 ? nearest(stops.map(stop => stop.timeout), timeout) : start
  byId('of-one').hidden = !view.bounded
  if (view.bounded) {
    byId('limit').max = view.bounded.length - 1
    byId('threshold').max = view.bounded[0].length - 1
    const row = view.bounded.findIndex(([{ limit }]) => limit === address.get('limit'))
    const thresholds = view.bounded[0].map(it => it.threshold)
    const column = threshold > 0 ? nearest(thresholds, threshold) : view.advisedAt[1]
    chooseSettings(row < 0 ? view.advisedAt[0] : row, column)
  }
  draw()
}

function readAddress() {
  const address = new URLSearchParams(location.hash.slice(1))
  const place = views.findIndex(({ name }) => name === address.get('recording'))
  choices.clear()
  for (const label of address.getAll('show')) choices.set(label, true)
  for (const label of address.getAll('hide')) choices.set(label, false)
  showView(Math.max(place, 0), address)
  // The address must not name a setting that the page does not show.
  if (location.hash) writeAddress()
}

function writeAddress() {
  const timeout = view.chart.stops[byId('timeout').value]?.timeout
  const address = new URLSearchParams({ recording: view.name, timeout })
  if (view.bounded) {
    const { threshold, limit } = view.bounded[byId('limit').value][byId('threshold').value]
    address.set('threshold', threshold)
    address.set('limit', limit)
  }
  for (const [label, shown] of choices) address.append(shown ? 'show' : 'hide', label)
  history.replaceState(null, '', `#${address}`)
}

for (const { name } of views) element(byId('recording'), 'option', { textContent: name })
byId('command').textContent = command
byId('recording').addEventListener('change', () => {
  showView(byId('recording').selectedIndex)
  writeAddress()
})
byId('timeout').addEventListener('input', draw)
byId('timeout').addEventListener('change', writeAddress)
byId('controls').addEventListener('input', () => {
  chooseSettings(byId('limit').valueAsNumber, byId('threshold').valueAsNumber)
})
byId('controls').addEventListener('change', writeAddress)
byId('reset').addEventListener('click', () => {
  chooseSettings(...view.advisedAt)
  writeAddress()
})
addEventListener('resize', draw)
addEventListener('hashchange', readAddress)
readAddress()
