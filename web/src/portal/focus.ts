/** Takes focus from the removed button. */
export const takeFocus = (element: HTMLElement | null) => element?.focus()
