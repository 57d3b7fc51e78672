import { useState } from 'react'
import { api, RequestError, unwrap } from '../api/client'
import { reason } from './decline-reason'
import { takeFocus } from './focus'
import { go } from './router'
import { isUnknown, type Code, type Reward } from './session'
import { useText } from './text'

type Props = {
  card: Code
  /** The reward as the customer chose it. The server declines any other price. */
  reward: Reward
  onChange: () => Promise<void>
  close: () => void
}

/** Confirms the purchase of a reward, and opens its code. All attempts share a key, so it is bought once. */
export function BuyReward({ card, reward, onChange, close }: Props) {
  const { t } = useText()
  const [key] = useState(() => crypto.randomUUID())
  const [isBusy, setBusy] = useState(false)
  const [failure, setFailure] = useState<unknown>()

  const buy = async () => {
    setBusy(true)
    setFailure(undefined)

    try {
      const body = { voucher_id: card.voucher.id, reward_id: reward.id, points: reward.points }
      const bought = await unwrap(api.POST('/portal/v1/rewards', { body, headers: { 'Idempotency-Key': key } }))
      const code = bought.reward?.voucher

      await onChange()
      go(code ? `codes/${code.id}` : '')
    } catch (e) {
      setFailure(e)
      await onChange()
      setBusy(false)
    }
  }

  const decline = failure instanceof RequestError && !isUnknown(failure) ? failure.answer : undefined
  const declineReason = decline && (decline.validation_rule_id ? reason(t, decline) : t.buy.changed)

  return (
    <div className="sure calm" role="group" aria-label={t.buy.label(reward.name)}>
      <p tabIndex={-1} ref={takeFocus}>
        {t.buy.question(reward.name, t.points(reward.points))}
      </p>
      {failure !== undefined && (
        <p className="wrong" role="alert">
          {decline ? `${t.buy.failed} ${declineReason}` : t.buy.unknown}
        </p>
      )}
      {!decline && (
        <button type="button" className="big" disabled={isBusy} onClick={() => void buy()}>
          {t.buy.confirm(t.points(reward.points))}
        </button>
      )}
      <button type="button" className="big plain" disabled={isBusy} onClick={close}>
        {t.cancel}
      </button>
    </div>
  )
}
