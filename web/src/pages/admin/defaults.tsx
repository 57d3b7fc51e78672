import type { Project } from '../../api/client'
import { useText } from '../../text'
import { Choice } from '../offers/fields'

type Defaults = Project['defaults']

/** Selects Scrip's or Voucherify's defaults. */
export function DefaultsField({ value, onChange }: { value: Defaults; onChange: (v: Defaults) => void }) {
  const { t } = useText()
  return (
    <Choice label={t.u.defaults} value={value} onChange={onChange}
      options={[{ value: 'scrip', label: t.u.defaultsScrip, help: t.u.defaultsScripHelp }, { value: 'voucherify', label: t.u.defaultsVoucherify, help: t.u.defaultsVoucherifyHelp }]} />
  )
}
