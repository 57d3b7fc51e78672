import { Button } from '@mantine/core'
import { Link } from '@tanstack/react-router'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { NewCode } from '../offers/new-code'

/** First steps for a project without campaigns, filtered by permission. */
export function GettingStarted() {
  const { t } = useText()
  const may = usePermission()
  const w = t.going.ways
  if (!may('offers', 'change')) return null
  return (
    <ul className="needs ways" aria-label={w.title}>
      {may('codes', 'change') && <li><div><h2>{w.move}</h2><p>{w.moveWhy}</p></div><Button renderRoot={(props) => <Link to="/jobs/import" search={{ campaign: '' }} {...props} />}>{t.j.moveIn}</Button></li>}
      <li><div><h2>{w.code}</h2><p>{w.codeWhy}</p></div><NewCode filled={!may('codes', 'change')} /></li>
      <li><div><h2>{w.plan}</h2><p>{w.planWhy}</p></div><Button variant="default" renderRoot={(props) => <Link to="/campaigns/new" search={{ step: 1, draft: '', from: '' }} {...props} />}>{t.o.newCampaign}</Button></li>
    </ul>
  )
}
