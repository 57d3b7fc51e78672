import { IconArrowNarrowRight } from '@tabler/icons-react'
import { useText } from '../../text'

export function BeforeAfter({ from, to }: { from: string; to: string }) {
  const { t } = useText()
  return (
    <>
      <span className="was">{from}</span>{' '}
      <IconArrowNarrowRight size={16} stroke={1.6} role="img" aria-label={t.rq.becomes} /> <b>{to}</b>
    </>
  )
}
