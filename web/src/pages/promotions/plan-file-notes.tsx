import { Note } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import './plan-import.css'

/** How the file of a plan was read, including the cells that were not imported. */
export function FileNotes({ notes = [] }: { notes?: string[] | undefined }) {
  const { t } = useText()
  const translate = useServerMessage()
  if (notes.length === 0) return null

  return (
    <Note>
      <b>{t.j.mapping.fileNotes}</b>
      <ul className="file-notes">
        {[...new Set(notes)].map((note) => (
          <li key={note}>{translate(note)}</li>
        ))}
      </ul>
    </Note>
  )
}
