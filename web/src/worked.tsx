import { useWorked } from './api/worked'
import { useText } from './text'

/** Tells a screen reader that a change was made. Who sees the page sees a dialog close, or a row change. */
export function Worked() {
  const { t } = useText()
  return <p className="hidden" aria-live="polite">{useWorked(t.worked)}</p>
}
