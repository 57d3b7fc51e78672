import { useState, type FormEvent, type ReactElement } from 'react'
import { isDeposit, type Line } from '../cart/lines'
import { readMeasure } from '../formats'
import { useText } from './text'

type Props = { line: Line; done: (quantity?: number) => void }

/** Prompts for a line's count, or its weight. */
export function Quantity({ line, done }: Props): ReactElement {
  const { t } = useText()
  const [text, setText] = useState('')
  const [isRejected, setRejected] = useState(false)

  const submit = (e: FormEvent) => {
    e.preventDefault()

    const quantity = readMeasure(text)
    const isValid = quantity !== undefined && (Number.isInteger(quantity) || !isDeposit(line))

    if (isValid) done(quantity)
    else setRejected(true)
  }

  return (
    <form className="price" onSubmit={submit} onKeyDown={(e) => e.key === 'Escape' && done()}>
      <label>
        {t.quantityOf(line.name)}
        <input
          value={text}
          inputMode="decimal"
          autoComplete="off"
          autoFocus
          required
          aria-invalid={isRejected}
          onChange={(e) => setText(e.currentTarget.value)}
        />
      </label>
      {isRejected && (
        <p className="wrong" role="alert">
          {t.badQuantity}
        </p>
      )}
      <div className="pair">
        <button type="submit" className="big plain">
          {t.setQuantity}
        </button>
        <button type="button" className="big plain" onClick={() => done()}>
          {t.cancel}
        </button>
      </div>
    </form>
  )
}
