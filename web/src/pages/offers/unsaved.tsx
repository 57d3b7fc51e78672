import { useText } from '../../text'

const focus = (at: HTMLElement | null) => at?.focus()

/** Warns that a previewed change is not saved yet, and takes focus. */
export function Unsaved() {
  const { t } = useText()
  return <p className="pad" tabIndex={-1} ref={focus}><b>{t.o.unsaved}</b> {t.o.unsavedHow}</p>
}
