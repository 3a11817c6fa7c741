// Buttons that inject faults. `page.js` loads this file if the overview has `controls`.
import * as chart from './chart.js'
import { el, fill } from './page.js'

document.head.append(el('link', { rel: 'stylesheet', href: 'controls.css' }))
document.getElementById('members').after(el('section', { id: 'fencing' }, el('div')))

/** A button for a command. A disabled button stays in place and keeps the focus. */
const button = (order, text, label, { off, pressed, title } = {}) => el('button', {
  type: 'button', 'data-order': JSON.stringify(order), 'aria-label': label, title, 'aria-disabled': off ? 'true' : null,
  'aria-pressed': pressed == null ? null : String(pressed),
}, text)

const send = order => fetch('order', { method: 'POST', body: JSON.stringify(order) })
document.addEventListener('click', ({ target }) => {
  const pushed = target.closest('[data-order]:not([aria-disabled])')
  if (pushed) send(JSON.parse(pushed.dataset.order))
})
document.addEventListener('change', ({ target }) => {
  if (target.id === 'loss') send({ do: 'lose', share: Number(target.value) / 100 })
  if (target.id === 'jitter') send({ do: 'jitter', ms: Number(target.value) })
  if (target.id === 'observer' || target.id === 'target') send({ do: 'chart', ...chart.picked() })
  if (target.id === 'see') send({ do: 'see', node: target.value })
})

function silence(node, text, label, { processes, silent }) {
  const pressed = silent.includes(node)
  return button({ do: 'silence', node, silent: !pressed }, text, label,
    { off: processes[node] === 'down' && !pressed, pressed, title: 'It drops every packet and sends no ICMP error, like a host without power.' })
}

/** Whether the view grants the lease to the present process of a node, and not to an earlier one. */
const isGranted = (node, { controls: { lease, incarnations }, view }) =>
  view?.leases.some(({ name, owner, incarnation }) => name === lease && owner === node && incarnation === incarnations[node])

/** What can be done to a member. */
export function member({ node }, overview) {
  const { controls } = overview
  const process = controls.processes[node]
  const [down, paused, wrong] = [process === 'down', process === 'paused', controls.wrong_clocks.includes(node)]
  return [
    button({ do: 'kill', node }, 'kill', `kill ${node}`, { off: down }), ' ',
    silence(node, 'silence', `silence ${node}`, controls), ' ',
    button({ do: 'restart', node }, 'restart', `restart ${node}`), ' ',
    button({ do: paused ? 'resume' : 'pause', node }, 'pause', `pause ${node}`, { off: down, pressed: paused }), ' ',
    button({ do: 'release', node }, 'release', `make ${node} release the lease`, { off: !isGranted(node, overview) || process !== 'running' }), ' ',
    button({ do: 'clock', node, wrong: !wrong }, 'wrong clock', `set the clock of ${node} wrong`, { off: down, pressed: wrong }),
  ]
}

/** A cell of the matrix, which cuts the link. */
export function link(node, other, level, text, { controls }) {
  const cut = controls.cut.some(([a, b]) => (a === node && b === other) || (a === other && b === node))
  return button({ do: 'link', node, other, cut: !cut }, level || ' ', `${text}; cut this link`, { pressed: cut, title: `${text}. Click to ${cut ? 'repair' : 'cut'} the link.` })
}

function slider(id, label, value, max, step, unit) {
  // The position of a slider that the user has moved does not follow its attribute.
  const input = document.getElementById(id)
  if (input && input.defaultValue !== String(value)) input.value = value
  return el('label', {}, `${label} `, el('input', { id, type: 'range', min: 0, max, step, value }), el('span', { class: 'amount' }, `${value} ${unit}`))
}

/** Who holds the lease, who waits for it, and what the storage does with their writes. */
function fencing(names, overview) {
  const { controls: { processes, lease, writes }, members, view } = overview
  const last = view?.leases.find(({ name }) => name === lease)
  const grant = last && view.is_current && !last.ended ? last : null
  const doubt = grant?.trouble === 'undecided' ? 'is not known to be alive' : `is ${grant?.trouble}`
  const hasRestarted = members.some(({ node, incarnation }) => node === last?.owner && incarnation > last.incarnation)
  const end = hasRestarted ? 'It has restarted since, and the lease of its former process is not free yet' : 'That process has ended, and the lease is not free yet'
  const holder = grant ? [el('b', {}, grant.owner), grant.trouble
    ? ` was granted the lease, with token ${grant.token}, but ${doubt}.` : ` holds the lease, with token ${grant.token}.`]
    : last ? `The last known holder is ${last.owner}, with token ${last.token}. ${last.ended ? end : 'Its lease may have expired'}.`
      : view?.is_current ? 'No node holds the lease.' : 'No holder is known.'
  const waiting = names.filter(name => processes[name] === 'running' && !isGranted(name, overview))
  const paused = names.find(name => processes[name] === 'paused' && writes.some(({ node }) => node === name))
  const action = paused
    ? button({ do: 'resume', node: paused }, `resume ${paused}`)
    : button({ do: 'pause', node: grant?.owner }, 'pause the holder', null, { off: processes[grant?.owner] !== 'running' })
  const write = ({ node, token, count, rejection }) => el('li', {},
    el('span', { class: `tag ${rejection ? 'bad' : 'ok'}` }, rejection ? '✕ rejected' : '✓ accepted'),
    ` ${count} ${count === 1 ? 'write' : 'writes'} from `, el('b', {}, node), ` with token ${token}`, rejection && `, as ${rejection}`)
  return [
    el('div', {}, el('h2', {}, 'The leader'), action,
      el('p', { id: 'holder' }, holder),
      el('p', { id: 'waiting', class: 'note' }, `Waiting for it: ${waiting.join(', ') || 'none'}`)),
    el('div', {}, el('h2', {}, 'Its storage, behind a fencing gate'), el('ol', { id: 'writes' }, writes.slice(-4).reverse().map(write))),
  ]
}

/** Draws the parts that concern all nodes. */
export function draw(overview) {
  const { controls, node, members } = overview
  const names = Object.keys(controls.processes).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  const target = controls.chart[1]
  chart.offer(names, controls.chart, controls.threshold, members.some(member => member.node === target && member.state === 'dead'))
  // Like a slider, a list that the user has changed does not follow its attributes.
  const see = document.getElementById('see')
  if (see && see.value !== node) see.value = node
  const isRunning = name => controls.processes[name] === 'running'
  fill('controls',
    slider('jitter', 'jitter', controls.jitter_ms, 300, 25, 'ms'),
    slider('loss', 'packet loss', Math.round(controls.loss * 100), 60, 5, '%'),
    silence(target, `silence ${target}`, null, controls),
    button({ do: 'split' }, 'partition', null, { pressed: controls.partition != null, title: 'Cut one half of the nodes off from the other, or connect both again.' }),
    button({ do: 'heal' }, 'repair', null, { title: 'End all loss, jitter, silence and cuts, correct all clocks, and resume paused nodes.' }),
    el('label', {}, 'view from ', el('select', { id: 'see' }, names.map(name => el('option', { selected: name === node, disabled: !isRunning(name) }, name)))),
    el('output', {}, controls.message, controls.partition && ` ${controls.partition}.`, !isRunning(node) && ` No node is running, so this is the last view from ${node}.`))
  fill('fencing', fencing(names, overview))
}
