import type { Misspelt } from '../../api/try'
import { useText } from '../../text'

/** Stands above the verdict, which is about the codes as they are written, and not as they were typed. */
export function Spelling({ misspelt }: { misspelt: Misspelt[] }) {
  const { t } = useText()
  if (misspelt.length === 0) return null
  return (
    <div className="answer warn misspelt">
      <div>
        <h2>{t.tried.misspelt}</h2>
        {misspelt.map(({ typed, written }, i) => <p key={i}>{written ? t.tried.writtenSo(typed, written) : t.tried.writtenOtherwise(typed)}</p>)}
        <p>{t.tried.ifWrittenSo}</p>
      </div>
    </div>
  )
}
