import { useText } from '../../text'

const focus = (at: HTMLElement | null) => at?.focus()

/** Heads the check of a change, which can be taken for the word that it is made, and takes the focus. */
export function Unsaved() {
  const { t } = useText()
  return <p className="pad" tabIndex={-1} ref={focus}><b>{t.o.unsaved}</b> {t.o.unsavedHow}</p>
}
