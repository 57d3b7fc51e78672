import type { Misspelt } from '../../api/try'
import { useText } from '../../text'

/** Belongs to the verdict, which is about the codes as they are written, and not as they were typed. */
export function Spelling({ misspelt }: { misspelt: Misspelt[] }) {
  const { t } = useText()
  if (misspelt.length === 0) return null
  return <p className="misspelt"><b>{t.tried.misspelt}</b> {misspelt.map(({ typed, written }) => (written ? t.tried.writtenSo(typed, written) : t.tried.writtenOtherwise(typed))).join(' ')}</p>
}
