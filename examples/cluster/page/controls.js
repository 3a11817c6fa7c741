// Buttons that inject faults. `page.js` loads this file if the overview has `controls`.
import * as chart from './chart.js'
import { el } from './page.js'

document.head.append(el('link', { rel: 'stylesheet', href: 'controls.css' }))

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

/** What can be done to a member. */
export function member({ node }, { controls, view }) {
  const [process, lease] = [controls.processes[node], controls.lease]
  const holds = view?.leases.some(({ name, owner }) => name === lease && owner === node) ?? false
  const [down, paused, wrong] = [process === 'down', process === 'paused', controls.wrong_clocks.includes(node)]
  return [
    button({ do: 'kill', node }, 'kill', `kill ${node}`, { off: down }), ' ',
    silence(node, 'silence', `silence ${node}`, controls), ' ',
    button({ do: 'restart', node }, 'restart', `restart ${node}`), ' ',
    button({ do: paused ? 'resume' : 'pause', node }, 'pause', `pause ${node}`, { off: down, pressed: paused }), ' ',
    button({ do: holds ? 'release' : 'acquire', node }, 'lease', `give ${node} the lease`, { off: down, pressed: holds }), ' ',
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

/** What concerns all. */
export function bar({ controls, node }) {
  const names = Object.keys(controls.processes).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  const target = controls.chart[1]
  chart.offer(names, controls.chart)
  return [
    slider('jitter', 'jitter', controls.jitter_ms, 300, 25, 'ms'),
    slider('loss', 'packet loss', Math.round(controls.loss * 100), 60, 5, '%'),
    silence(target, `silence ${target}`, null, controls),
    button({ do: 'split' }, 'partition', null, { title: 'Cut one half of the nodes off from the other, or connect both again.' }),
    button({ do: 'heal' }, 'repair', null, { title: 'End all loss, jitter, silence and cuts, correct all clocks, and resume paused nodes.' }),
    el('label', {}, 'view from ', el('select', { id: 'see' }, names.map(name => el('option', { selected: name === node }, name)))),
    el('output', {}, controls.message),
  ]
}
