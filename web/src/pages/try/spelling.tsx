import type { Misspelt } from '../../api/try'
import { useText } from '../../text'

type Props = { misspelt: Misspelt[] }

function Written({ misspelt }: Props) {
  const { t } = useText()
  return misspelt.map(({ typed, written }) => (written ? t.tried.writtenSo(typed, written) : t.tried.writtenOtherwise(typed))).join(' ')
}

/** Notes that the result applies to the corrected spelling. */
export function Spelling({ misspelt }: Props) {
  const { t } = useText()
  return misspelt.length > 0 && <p className="misspelt"><b>{t.tried.misspelt}</b> <Written misspelt={misspelt} /></p>
}

/** The spelling note as an unmet requirement. */
export function MissingSpelling({ misspelt }: Props) {
  const { t } = useText()
  return misspelt.length > 0 && <li><b>{t.tried.rightSpelling}</b><div className="dim misspelt">{t.tried.misspelt} <Written misspelt={misspelt} /></div></li>
}
