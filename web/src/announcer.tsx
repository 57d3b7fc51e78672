import { useAnnouncement } from './api/announcement'
import { useText } from './text'

/** Tells a screen reader that a change was made. Who sees the page sees a dialog close, or a row change. */
export function Announcer() {
  const { t } = useText()
  return <p className="hidden" aria-live="polite">{useAnnouncement(t.worked)}</p>
}
