import './overview.css'

/** How much of a budget is spent and reserved. */
export function Meter({ spent, reserved, label }: { spent: number; reserved: number; label: string }) {
  return (
    <svg className="budget" viewBox="0 0 100 1" preserveAspectRatio="none" role="img" aria-label={label}>
      <rect width="100" height="1" fill="var(--track)" />
      <rect width={Math.min(100, (spent + reserved) * 100)} height="1" fill="var(--reserved)" />
      <rect width={Math.min(100, spent * 100)} height="1" fill="var(--accent)" />
    </svg>
  )
}
