// Runs inside the page, before its own scripts: it notes what the keyboard reaches, and what a screen reader would say.
export function inside() {
  const describe = (e) => `<${e.localName}> ${(e.ariaLabel || e.labels?.[0]?.innerText || e.innerText || e.className).toString().slice(0, 50)}`
  const shown = (e) => e.checkVisibility({ visibilityProperty: true }) && !e.closest('[inert]')
  const controls = 'a[href], button, input, select, textarea, summary, [tabindex]'
  const group = (e) => (e.type === 'radio' ? `radio ${e.name}` : e) // Tab stops at one of them

  /** A ring may be drawn around the control, around the frame of its field, or around what stands for it. */
  const hasRing = (e) => [e, e.closest('.mantine-Input-input'), e.nextElementSibling, e.labels?.[0]].some((one) => {
    const style = one && getComputedStyle(one)
    return style && style.outlineStyle !== 'none' && parseFloat(style.outlineWidth) > 0 && style.opacity !== '0'
  })

  /** Where it lies on the page, however far anything is scrolled. */
  const placeOf = (e) => {
    const { left, right, top, bottom } = e.getBoundingClientRect()
    let [x, y] = [0, 0]
    for (let up = e.parentElement; up; up = up.parentElement) [x, y] = [x + up.scrollLeft, y + up.scrollTop]
    return { left: left + x, right: right + x, top: top + y, bottom: bottom + y }
  }

  /** Reading goes right, down, or up to the top of the next column. */
  const goesBack = (a, b) => (b.bottom <= a.top && b.left <= a.left) || (b.right <= a.left && b.top < (a.top + a.bottom) / 2)

  let part
  let stops = []
  let wrong = []
  let over = false
  addEventListener('keyup', ({ key }) => {
    const e = document.activeElement
    if (key !== 'Tab' || !part || over || e === stops.at(-1)) return // a date has several stops
    if (!part.contains(e) || stops.includes(e)) {
      if (part.contains(e) !== (part.role === 'dialog')) wrong.push(part.contains(e) ? `Tab goes round at ${describe(e)}` : 'Tab leaves the dialog')
      over = true
      return
    }
    if (!hasRing(e)) wrong.push(`the focus cannot be seen on ${describe(e)}`)
    if (stops.length > 0 && part.role !== 'dialog' && goesBack(placeOf(stops.at(-1)), placeOf(e))) wrong.push(`Tab goes back from ${describe(stops.at(-1))} to ${describe(e)}`)
    stops.push(e)
  }, true)

  const reachable = () => [...part.querySelectorAll(controls)].filter((e) => shown(e) && e.tabIndex >= 0 && !e.matches(':disabled'))
  /** What looks as if it could be pressed, and is no control, has none, and is in none. */
  const forMice = () => [...part.querySelectorAll('*')].filter((e) => getComputedStyle(e).cursor === 'pointer' && shown(e) &&
    !e.closest('a[href], button, input, select, summary, label, [tabindex="0"], [role=option], .mantine-Input-wrapper, [class*=-labelWrapper]') && !e.querySelector(controls))

  // A screen reader says an alert when it comes, and of other live regions what changes in them.
  const heard = []
  const live = '[role=alert], [role=status], [aria-live]'
  new MutationObserver((changes) => {
    for (const { target, addedNodes } of changes) {
      const region = (target instanceof Element ? target : target.parentElement)?.closest(live)
      if (region && !region.querySelector('[inert]')) heard.push(region.textContent)
      for (const added of addedNodes) if (added instanceof Element) heard.push(...[added, ...added.querySelectorAll('*')].filter((e) => e.role === 'alert').map((e) => e.textContent))
    }
  }).observe(document, { subtree: true, childList: true, characterData: true, attributeFilter: ['inert'] })

  globalThis.keys = {
    heard,
    /** Begins a walk through a part of the page, and says how many stops it has. */
    begin(element) {
      ;[part, stops, wrong, over] = [element, [], [], false]
      if (reachable().includes(document.activeElement)) stops.push(document.activeElement)
      return new Set(reachable().map(group)).size - stops.length
    },
    isOver: () => over,
    end() {
      const reached = new Set(stops.map(group))
      const missed = reachable().filter((e) => !reached.has(group(e)))
      const all = [...wrong, ...(over ? [] : ['Tab does not come to an end']), ...missed.map((e) => `Tab does not reach ${describe(e)}`), ...forMice().map((e) => `only a mouse reaches ${describe(e)}`)]
      part = undefined
      return all
    },
  }
}
