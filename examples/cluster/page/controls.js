// Buttons that inject faults. `page.js` loads this file if the overview has `controls`.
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
  if (target.id === 'see') send({ do: 'see', node: target.value })
})

/** What can be done to a member. */
export function member({ node }, { controls, view }) {
  const [process, lease] = [controls.processes[node], controls.lease]
  const holds = view?.leases.some(({ name, owner }) => name === lease && owner === node) ?? false
  const [down, paused, wrong] = [process === 'down', process === 'paused', controls.wrong_clocks.includes(node)]
  return [
    button({ do: 'kill', node }, 'kill', `kill ${node}`, { off: down }), ' ',
    button({ do: 'restart', node }, 'restart', `restart ${node}`), ' ',
    button({ do: paused ? 'resume' : 'pause', node }, 'pause', `pause ${node}`, { off: down, pressed: paused }), ' ',
    button({ do: holds ? 'release' : 'acquire', node }, 'lease', `give ${node} the lease`, { off: down, pressed: holds }), ' ',
    button({ do: 'clock', node, wrong: !wrong }, 'wrong clock', `set the clock of ${node} wrong`, { off: down, pressed: wrong }),
  ]
}

/** A cell of the matrix, which cuts the link. */
export function link(node, other, level, text, { controls }) {
  const cut = controls.cut.some(([a, b]) => (a === node && b === other) || (a === other && b === node))
  return button({ do: 'link', node, other, cut: !cut }, level || ' ', `${text}; cut this link`, { pressed: cut, title: `${text}. Push to ${cut ? 'mend' : 'cut'} the link.` })
}

/** What concerns all. */
export function bar({ controls, node }) {
  const loss = Math.round(controls.loss * 100)
  return [
    el('output', {}, controls.message),
    el('label', {}, 'see it as ', el('select', { id: 'see' }, Object.keys(controls.processes).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
      .map(name => el('option', { selected: name === node }, name)))),
    el('label', {}, 'lose ', el('input', { id: 'loss', type: 'range', min: 0, max: 60, step: 5, value: loss }), ` ${loss} %`),
    button({ do: 'split' }, 'split', 'cut one half off from the other, or connect both'),
    button({ do: 'heal' }, 'mend all links and clocks', 'mend all links and clocks'),
  ]
}
