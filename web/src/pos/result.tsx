import type { CSSProperties, ReactNode } from 'react'
import { Sign, type SignName } from './sign'
import { tail } from './spent'

type Tone = 'dark' | 'plain' | 'shown' | 'part' | 'done' | 'bad' | 'warn'

/** The coloured part of a screen. */
export function Result({ tone, sign, title, worth, words, code, also = [], whole, children }: { tone: Tone; sign?: SignName; title: string; worth?: string; words?: boolean; code?: string; also?: string[] | undefined; /** Shows unrecognized input in full, so the cashier can spot the mistake. */ whole?: boolean; children?: ReactNode }) {
  return (
    <div className={`result ${tone}`} role={tone === 'bad' ? 'alert' : 'status'}>
      {sign && <Sign name={sign} size={88} />}
      <h1 tabIndex={-1} aria-describedby="to-pay">{title}</h1>
      {worth && <p className={words ? 'worth words' : 'worth'} style={{ '--chars': worth.length } as CSSProperties}>{worth}</p>}
      <p>{children}{code && <><br /><span className="mono">{whole ? code : [...also, code].map(tail).join(', ')}</span></>}</p>
    </div>
  )
}
