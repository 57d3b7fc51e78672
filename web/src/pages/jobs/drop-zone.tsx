import { IconFileImport } from '@tabler/icons-react'
import { useEffect, useState } from 'react'
import { useText } from '../../text'

/**
 * A keyboard-accessible file input. Drops elsewhere are accepted too, since the browser would
 * navigate to the file.
 */
export function DropZone({ onFile, help }: { onFile: (file: File | undefined) => void; help: string }) {
  const { t } = useText()
  const [over, setOver] = useState(false)
  useEffect(() => {
    const hover = (e: DragEvent) => e.preventDefault()
    const drop = (e: DragEvent) => {
      e.preventDefault()
      setOver(false)
      onFile(e.dataTransfer?.files[0])
    }
    window.addEventListener('dragover', hover)
    window.addEventListener('drop', drop)
    return () => {
      window.removeEventListener('dragover', hover)
      window.removeEventListener('drop', drop)
    }
  }, [onFile])
  return (
    <label className={over ? 'drop over' : 'drop'} onDragEnter={() => setOver(true)} onDragLeave={() => setOver(false)}>
      <IconFileImport size={32} stroke={1.4} aria-hidden="true" />
      <b>{t.j.dropHere}</b>
      <span>{help}</span>
      <input
        type="file"
        className="hidden"
        aria-label={t.j.dropHere}
        accept=".csv,.tsv,.txt,.xlsx,.json,text/csv,application/json"
        onChange={(e) => onFile(e.currentTarget.files?.[0])}
      />
    </label>
  )
}
