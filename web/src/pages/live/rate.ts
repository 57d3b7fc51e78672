/** The window of the current rate, short enough to follow a flash sale. */
export const rateSeconds = 5

/** Redemptions per second. The newest second is incomplete, so it is ignored. */
export function currentRate(seconds: { redeemed: number }[]): number | undefined {
  const recent = seconds.slice(-rateSeconds - 1, -1)
  return recent.length > 0 ? recent.reduce((sum, one) => sum + one.redeemed, 0) / recent.length : undefined
}
