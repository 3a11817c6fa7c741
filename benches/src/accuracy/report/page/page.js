// The controls. Text from the data enters the page only through `textContent` and `append`.

const data = JSON.parse(document.getElementById('data').textContent)
const byId = id => document.getElementById(id)

// Okabe and Ito's colours, which people with colour blindness can distinguish, and then others.
const COLOURS = ['#0072b2', '#009e73', '#d55e00', '#cc79a7', '#e69f00', '#56b4e9', '#968c14']
const colour = index => COLOURS[index] ?? `hsl(${index * 137 % 360} 55% 52%)`

// Which detectors are shown. All recordings have the same detectors, in the same order.
const shown = data.recordings[0].detectors.map(detector => detector.shown)
let recording
let lines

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

function settingText(detector, setting) {
  if (detector.unit === 's') return time(setting)
  return detector.unit === 'φ' ? `φ ${short(setting)}` : `${short(setting)} ${detector.unit}`
}

// Adds a detector's row and its check box, and returns its line.
function addDetector(detector, index) {
  const line = { detector, colour: colour(index), trial: null }
  const row = element(byId('detectors'), 'tr', { hidden: !shown[index] })
  row.style.setProperty('--colour', line.colour)
  element(row, 'th', { scope: 'row', textContent: detector.label })
  const setting = element(element(row, 'td'), 'div', { className: 'setting' })
  const slider = element(setting, 'input', {
    type: 'range', max: detector.trials.length - 1, value: detector.start, ariaLabel: detector.label,
  })
  const output = element(setting, 'output')
  const cells = [...document.querySelectorAll('thead th')].slice(2).map(heading => {
    const cell = element(row, 'td')
    cell.dataset.name = heading.textContent
    return cell
  })

  const pick = () => {
    const trial = line.trial = detector.trials[slider.valueAsNumber]
    slider.ariaValueText = output.textContent = settingText(detector, trial.setting)
    cells[0].textContent = time(trial.timeout)
    cells[1].textContent = `${time(trial.detection)} / ${time(trial.p99)}`
    const rate = short(perHour(recording, trial.mistakes))
    cells[2].textContent = `${rate} (${trial.mistakes.toLocaleString('en')})`
  }
  pick()
  slider.addEventListener('input', () => {
    pick()
    draw()
  })

  const choice = element(byId('choices'), 'label')
  const box = element(choice, 'input', { type: 'checkbox', checked: shown[index] })
  choice.append(' ', detector.label)
  box.addEventListener('change', () => {
    shown[index] = box.checked
    row.hidden = !box.checked
    draw()
  })
  return line
}

function draw() {
  const visible = lines.filter((_, index) => shown[index])
  drawTimeline(byId('timeline'), recording, visible)
  drawCurves(byId('curves'), recording, visible)
}

function showRecording() {
  recording = data.recordings[byId('recording').selectedIndex]
  byId('headline').textContent = recording.headline
  byId('details').textContent = recording.details
  const readAs = recording.readAs ? ` The file was read as a ${recording.readAs}.` : ''
  writeSentence(byId('outline'), recording.outline + readAs)
  byId('code').textContent = recording.code
  writeSentence(byId('purpose'), recording.purpose)
  byId('notes').replaceChildren()
  for (const note of recording.notes) writeSentence(element(byId('notes'), 'li'), note)
  byId('detectors').replaceChildren()
  byId('choices').replaceChildren(byId('choices').querySelector('legend'))
  lines = recording.detectors.map(addDetector)
  draw()
}

for (const { name } of data.recordings) element(byId('recording'), 'option', { textContent: name })
const quick = data.quickRows ? ` It used only the first ${short(data.quickRows)} heartbeats of each recording.` : ''
byId('command').textContent = `Written by: ${data.command}.${quick}`
byId('recording').addEventListener('change', showRecording)
addEventListener('resize', draw)
showRecording()
