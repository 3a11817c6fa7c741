// The contrast of each text to the first colour behind it that covers everything, as WCAG 2 defines
// it.
const channels = colour => (colour.match(/[\d.]+/g) ?? [0, 0, 0, 0]).map(Number)
const light = ([r, g, b]) => [r, g, b].map(c => c / 255).map(c => c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4)
  .reduce((sum, c, at) => sum + c * [0.2126, 0.7152, 0.0722][at], 0)
const behind = element => {
  for (; element; element = element.parentElement) {
    const colour = channels(getComputedStyle(element).backgroundColor)
    if ((colour[3] ?? 1) === 1) return colour
  }
  return matchMedia('(prefers-color-scheme: dark)').matches ? [0, 0, 0] : [255, 255, 255]
}
const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
let lowest = [21, '']
while (texts.nextNode()) {
  const [text, element] = [texts.currentNode.data.trim(), texts.currentNode.parentElement]
  // What cannot be used now may be pale.
  if (!text || !element.checkVisibility() || element.closest('[aria-disabled], noscript, script')) continue
  const [a, b] = [light(channels(getComputedStyle(element).color)), light(behind(element))]
  const contrast = (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05)
  if (contrast < lowest[0]) lowest = [contrast, text]
}
return lowest
