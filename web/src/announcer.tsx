import { useAnnouncement } from './api/announcement'
import { useText } from './text'

/** Announces successful mutations to screen readers. */
export function Announcer() {
  const { t } = useText()
  return <p className="hidden" aria-live="polite">{useAnnouncement(t.worked)}</p>
}
