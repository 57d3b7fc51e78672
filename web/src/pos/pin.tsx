import type { FormEvent, ReactNode } from 'react'
import type { Draft } from './drafts'
import { Result } from './result'
import { useText } from './text'

/** Prompts for a typed card's PIN before revealing anything about it. */
export function PIN({ code, wrong, draft, held, give, leave }: { code: string; wrong: boolean; draft: Draft; /** The rows of the sale's codes. */ held: ReactNode; give: (pin: string) => void; leave: ReactNode }) {
  const { t } = useText()
  const submit = (e: FormEvent) => {
    e.preventDefault()
    if (draft.text.trim() === '') return
    draft.end()
    give(draft.text)
  }
  return (
    <>
      {wrong ? <Result tone="bad" sign="no" title={t.pinWrong} code={code}>{t.pinWrongWhy}</Result> : <Result tone="plain" sign="ask" title={t.pinNeeded} code={code}>{t.pinNeededWhy}</Result>}
      {held}
      <form className="sum" id="pin" onSubmit={submit}>
        <label>{t.pin}<input type="password" {...draft.input} autoComplete="one-time-code" maxLength={16} autoFocus /></label>
      </form>
      <div className="thumb"><button type="submit" form="pin" className="big">{t.pinGive}</button>{leave}</div>
    </>
  )
}
