// A field is left when the pointer goes down on something else. The page may answer with an error or a longer sentence, and these move
// what is under the pointer: it then comes up elsewhere, and the browser makes no click of that.

/** What ends a press. The last ones are for a release that the page never hears of. */
const ends = ['pointerup', 'mouseup', 'pointercancel', 'dragstart', 'contextmenu', 'keydown', 'pointerdown']

/** Tells the page that a field was left only when the press is over that has left it. That is still before its click, which needs what was typed. */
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
    pressed = e.button === 0 && !(e.target instanceof HTMLSelectElement) // its list takes the release
  }, true)
  addEventListener('focusout', (e) => {
    if (!pressed || !(e.target instanceof Element) || !e.target.matches('input, textarea')) return
    e.stopImmediatePropagation()
    left.push({ field: e.target, relatedTarget: e.relatedTarget })
  }, true)
  for (const end of ends) addEventListener(end, release, true)
  addEventListener('blur', release) // of the window
}
