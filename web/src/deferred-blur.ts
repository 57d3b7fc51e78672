// Blur fires on pointer down. If it reveals an error, the layout shifts, the pointer is released
// over another element, and the click is lost.

/** Events that end a press. The last ones cover releases that the page never receives. */
const ends = ['pointerup', 'mouseup', 'pointercancel', 'dragstart', 'contextmenu', 'keydown', 'pointerdown']

/** Delays blur until the press ends, but before its click, which needs the committed value. */
export function deferBlurDuringPress() {
  let pressed = false
  let left: { field: Element; relatedTarget: EventTarget | null }[] = []
  const release = () => {
    const all = left
    pressed = false
    left = []
    for (const { field, relatedTarget } of all) if (field !== document.activeElement) field.dispatchEvent(new FocusEvent('focusout', { bubbles: true, relatedTarget }))
  }
  addEventListener('mousedown', (e) => {
    pressed = e.button === 0 && !(e.target instanceof HTMLSelectElement) // a native select swallows the release
  }, true)
  addEventListener('focusout', (e) => {
    if (!pressed || !(e.target instanceof Element) || !e.target.matches('input, textarea')) return
    e.stopImmediatePropagation()
    left.push({ field: e.target, relatedTarget: e.relatedTarget })
  }, true)
  for (const end of ends) addEventListener(end, release, true)
  addEventListener('blur', release) // window blur
}
