// The server under test runs on a shifted clock (test/system_console_test.go). Tests and pages
// follow it, so that no result depends on the real date or hour.
const offsetMillis = Number(process.env.CLOCK_OFFSET_MILLIS ?? 0)

/** Returns the server's time. Use it instead of Date.now(), except to measure a duration. */
export const serverNow = () => Date.now() + offsetMillis

/** At this rate, the register's minute for Undo outlasts a test's 15-minute limit. */
export const registerClockRate = 1 / 20

/**
 * Shifts Date in every page of a context, and advances it at a multiple of real time. Playwright's
 * own clock would also replace the timers.
 */
export function followServerClock(context, clockRate = 1) {
  const clock = { start: Date.now(), offset: offsetMillis, rate: clockRate }

  return context.addInitScript(({ start, offset, rate }) => {
    const realNow = Date.now
    Date.now = () => start + offset + Math.floor((realNow() - start) * rate)

    globalThis.Date = new Proxy(Date, {
      construct: (target, args, subclass) => Reflect.construct(target, args.length > 0 ? args : [Date.now()], subclass),
    })
  }, clock)
}
